# Чем различаются два результата одних выборов.

comparison-first = Первый
comparison-second = Второй
comparison-edition = редакция закона «{ $name }»
comparison-equal = Различий нет.
comparison-members = Различаются части record.json: { $members }
comparison-outcome = Итог, { $place }
comparison-sum = Сумма, { $place }
comparison-station = Участок { $station }, { $place }
comparison-station-first = Участок { $station }, { $place }: только в первом результате
comparison-station-second = Участок { $station }, { $place }: только во втором результате
comparison-none = нет
comparison-stations = { $place }: { $stations-plural ->
        [one] различается
       *[other] различаются
    } { $stations } { $stations-plural ->
        [one] участок
        [few] участка
       *[many] участков
    }
comparison-gone = Снято { $findings } { $findings-plural ->
        [one] замечание
        [few] замечания
       *[many] замечаний
    }
comparison-new = { $findings } { $findings-plural ->
        [one] новое замечание
        [few] новых замечания
       *[many] новых замечаний
    }
comparison-more = и ещё { $more }; полностью с ключом --json
comparison-follows = Второй заменяет первый.
comparison-precedes = Первый заменяет второй.
comparison-fork = РАЗВИЛКА: оба говорят, что заменяют один и тот же результат, { $sha256 }. Какой из них действует, должна сказать комиссия.
observed-agree = Совпало участков: { $agreeing } из { $stations }. Расходится показателей: { $differences } из { $figures }.
observed-of = С чем сравнивалось: { $contests }.
observed-differences = В итогах → в ваших файлах:
observed-other-outcome = Ваши данные изменили бы результат:
observed-same-outcome = Ваши данные не меняют результата, если все остальные верны.
observed-outcome-unknown = По этим данным нельзя определить, изменился бы результат или нет.
observed-unknown-stations = Не сравнивались ({ $all }): { $list }. В итогах нет таких участков с этими кандидатами.
observed-ambiguous-stations = Не сравнивались ({ $all }): { $list }. Они подходят к нескольким строкам итогов. Добавьте столбец с регионом или укажите голосование в --against: { $contests }.
observed-unknown-accounts = Не сравнивались: { $list }. В итогах нет этих показателей. Чтобы сравнить остальные, уберите их из своих файлов.
observed-merged-stations = Не сравнивались ({ $all }): { $list }. В итогах есть только их сумма с другими участками. Укажите по одной строке для каждого участка этой суммы.
observed-unknown-names = Не сравнивались голоса: { $list }. Напишите эти имена так же, как в итогах.
