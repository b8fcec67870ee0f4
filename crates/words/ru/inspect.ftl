# Что `saylau inspect` и `saylau init` говорят о файлах, которые никто не описал.

inspect-file = { $file }: { $bytes } { $bytes-plural ->
    [one] байт
    [few] байта
   *[many] байт
} текста, { $rows } { $rows-plural ->
    [one] строка
    [few] строки
   *[many] строк
}
inspect-file-part = { $file }: первые { $bytes } { $bytes-plural ->
    [one] байт
    [few] байта
   *[many] байт
} текста, { $rows } { $rows-plural ->
    [one] строка
    [few] строки
   *[many] строк
}; остальное не просмотрено
inspect-files-more = и ещё { $files } { $files-plural ->
    [one] файл
    [few] файла
   *[many] файлов
} с теми же столбцами, { $rows } { $rows-plural ->
    [one] строка
    [few] строки
   *[many] строк
}
inspect-unread = ещё { $files } { $files-plural ->
    [one] файл с теми же столбцами не просмотрен
    [few] файла с теми же столбцами не просмотрены
   *[many] файлов с теми же столбцами не просмотрены
}, потому что хватило первых
inspect-table = { $rows } { $rows-plural ->
    [one] строка
    [few] строки
   *[many] строк
} и { $columns } { $columns-plural ->
    [one] столбец
    [few] столбца
   *[many] столбцов
}, разделитель — { $delimiter }; до данных { $header } { $header-plural ->
    [one] строка
    [few] строки
   *[many] строк
}
inspect-separator-comma = запятая
inspect-separator-semicolon = точка с запятой
inspect-separator-tab = табуляция
inspect-separator-bar = |
inspect-layout-wide = Строка похожа на протокол участка.
inspect-layout-long = Строка похожа на одно число из протокола.
inspect-layout-choice = Строка похожа на бюллетень, в котором назван выбор.
inspect-layout-marks = Строка похожа на бюллетень с отметками в столбцах вариантов.
inspect-layout-columns = Столбец похож на протокол участка. Ниже строки файла названы столбцами, а строкой – номер столбца.
inspect-layout-cvr = Строка похожа на бюллетень со всеми голосованиями, как их выгружает { $system }.
inspect-contest = Голосование в бюллетенях: { $contest }; варианты: { $choices }.
inspect-contest-ranked = Кандидаты в нём ранжируются.
inspect-contest-votes = У избирателя в нём { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
inspect-layout-register = Строка похожа на участок из реестра.
inspect-layout-unknown = Непонятно, что означает строка.
inspect-station = Участок указан в столбцах: { $columns }.
inspect-notes-above = Примечание над заголовком, строка { $line }: { $text }
inspect-notes-below = Примечание под данными, строка { $line }: { $text }
inspect-totals = В { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
} итоги, а не данные, впервые в строке { $line }: { $text }
inspect-headers-again = Шапка повторяется в { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
}, впервые в строке { $line }: { $text }
inspect-sections = В { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
} указано место для строк ниже, впервые в строке { $line }: { $text }
inspect-last-sum = Последняя строка – сумма строк над ней, хотя так она не названа.
inspect-ragged = В { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
} другое число ячеек, впервые в строке { $line }: { $text }
inspect-broken = В { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
} текст не в UTF-8, впервые в строке { $line }: { $text }
inspect-strange = не целое число, строка { $line }: { $cell }
inspect-columns = Столбцы
inspect-relations = Какие суммы сходятся (по { $rows } { $rows-plural ->
    [one] строке
    [few] строкам
   *[many] строкам
})
inspect-relations-none = Ни один столбец не равен сумме других.
inspect-holds-everywhere = в { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
} из { $rows }
inspect-holds-but = во всех строках, кроме { $exceptions } из { $rows }, впервые в { $place }
inspect-contradictions = Проверка, если столбцы поняты верно
inspect-contradiction = { $heading } — в { $rows } { $rows-plural ->
    [one] строке
    [few] строках
   *[many] строках
}, впервые в { $place }
inspect-no-contradictions = ни одна строка не противоречит себе
inspect-route = Способ чтения: { $route }
inspect-toml = Начало election.toml; saylau init запишет его в папку
inspect-blank = { $cells } { $cells-plural ->
    [one] пустая
    [few] пустые
   *[many] пустых
}
inspect-different = { $values } { $values-plural ->
    [one] значение
    [few] значения
   *[many] значений
}
inspect-different-more = более { $values } { $values-plural ->
    [one] значения
    [few] значений
   *[many] значений
}
inspect-type-empty = пусто
inspect-type-numbers = числа
inspect-type-marks = отметки
inspect-type-other-numbers = дробные или отрицательные числа
inspect-type-dates = даты
inspect-type-text = текст
inspect-role-station = участок
inspect-role-region = регион
inspect-role-place = место
inspect-role-constituency = округ
inspect-role-version = версия протокола
inspect-role-ballot = номер бюллетеня
inspect-role-contest = голосование
inspect-role-choice = выбор
inspect-role-party = партия
inspect-role-votes = голоса
inspect-role-part = часть { $account }
inspect-role-option = вариант
inspect-role-later-preference = следующее предпочтение
inspect-role-weight = сколько бюллетеней
inspect-role-row-number = номер строки
inspect-role-beside = не считается
inspect-role-empty = –
inspect-role-unknown = ?
init-written = Записан { $file }.
init-fill-in = Сначала заполните таблицы: { $files }
init-profile = Прочитано по профилю { $profile }: столбцы те же; --profile none отключает его.
init-open = Ещё не указано; без этого ничего нельзя определить:
init-check = Предположения, проверьте их:
init-open-date = день голосования (date)
init-open-options = варианты в бюллетене ([[contest.option]])
init-open-station = столбец, в котором указан участок
init-open-rule = правило, по которому определяют результат: --rule или [contest.rule]
init-open-seats = сколько мандатов: --seats или seats в [contest.rule]
init-open-stations = сколько всего участков и сколько учтено (stations, reported): в файле сказано, что подсчёт не закончен
init-open-answers = какие варианты – ответы «за» и «против» (role)
init-copy = Числа скопированы в { $file }, и считается эта копия: сверьте её с оригиналом. Чтобы считать сам оригинал, опишите его (docs/guides/describing.md).
init-then = Затем: { $command }
tally-read = { $file }: { $rows-plural ->
    [one] учтена
   *[other] учтено
} { $rows } { $rows-plural ->
    [one] строка
    [few] строки
   *[many] строк
}{ $aside-any ->
    [no] {""}
   *[yes] , не учтено { $aside }
}
tally-aside = { $message } Строка не учтена: исправьте её и повторите команду.
tally-more = и ещё { $more }; файлы покажет saylau inspect
tally-blank = Бюллетени без отметок
tally-overvoted = Бюллетени с лишними отметками
tally-equal = { $first } и { $second }: голосов поровну
tally-stations = { $stations } { $stations-plural ->
    [one] участок
    [few] участка
   *[many] участков
}
