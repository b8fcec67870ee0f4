# Кто подписал результат, а на его странице — кто должен его подписать.

commission-must-sign = Результат должны подписать не менее { $must } из { $members } { $members-plural ->
        [one] члена
       *[other] членов
    } комиссии. { $signed-any ->
        [yes] Пока есть { $signed } { $signed-plural ->
            [one] подпись
            [few] подписи
           *[many] подписей
        }
       *[no] Подписей пока нет
    }.
commission-compare = Ключи в результат может вписать кто угодно. Сверьте их отпечатки с теми, которые комиссия опубликовала до голосования, или поручите это saylau verify: укажите их ключом --commission.
commission-majority = Решение комиссии принимается большинством от общего числа её членов [закон о выборах, ст. 20].
column-role = Должность
commission-no-key = подписывает от руки

role-chairperson = председатель
role-deputy = заместитель председателя
role-secretary = секретарь
role-member = член комиссии

signatures-of = Подписи, { $commission }
signatures-claimed = { $signed-plural ->
        [one] Подписал
       *[other] Подписали
    } { $signed } из { $members } { $members-plural ->
        [one] члена
       *[other] членов
    } комиссии; { $must-plural ->
        [one] нужна
        [few] нужны
       *[many] нужно
    } { $must } { $must-plural ->
        [one] подпись
        [few] подписи
       *[many] подписей
    }. Эти ключи взяты из самого результата, а вписать их туда может кто угодно: сверьте отпечатки с теми, которые опубликовала комиссия, или укажите её ключи через --commission.
signatures-enough = { $signed-plural ->
        [one] Подписал
       *[other] Подписали
    } { $signed } из { $members } { $members-plural ->
        [one] члена
       *[other] членов
    } комиссии, которую вы указали; { $must-plural ->
        [one] нужна
        [few] нужны
       *[many] нужно
    } { $must } { $must-plural ->
        [one] подпись
        [few] подписи
       *[many] подписей
    }. Достаточно.
signatures-short = { $signed-plural ->
        [one] Подписал
       *[other] Подписали
    } { $signed } из { $members } { $members-plural ->
        [one] члена
       *[other] членов
    } комиссии, которую вы указали; { $must-plural ->
        [one] нужна
        [few] нужны
       *[many] нужно
    } { $must } { $must-plural ->
        [one] подпись
        [few] подписи
       *[many] подписей
    }. НЕДОСТАТОЧНО.
signatures-no-commission = В результате не названа комиссия, поэтому ни одна подпись не засчитывается.
signatures-signed = подпись есть
signatures-not-signed = подписи нет
signatures-foreign = ключ не принадлежит члену комиссии, { $key }: не засчитывается
signatures-repeated = ещё одна подпись того же члена комиссии ({ $name }): не засчитывается
signatures-dissent = особое мнение, { $name }
signatures-foreign-dissent = мнение подписано ключом, который не принадлежит члену комиссии, { $key }: не засчитывается
signatures-wrong = НЕ ЗАСЧИТЫВАЕТСЯ: должно быть { $expected }, есть { $found }
signatures-written = { $name }, { $role }, ставит подпись:
signatures-dissent-written = { $name }, { $role }, подписывает особое мнение:
signatures-to-sign = На подпись:
signatures-aloud = чтобы прочесть вслух:
signatures-ask = Подписать? Напишите «да»:
commission-by-hand = Комиссия подписывает бумажный протокол от руки. Проверьте подписи на нём: нужно не менее { $must } из { $members }.
