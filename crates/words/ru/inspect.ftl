# Что `saylau inspect` и `saylau init` говорят о файлах, которые никто не описал.

inspect-file = { $file }: байтов текста: { $bytes }, строк: { $rows }
inspect-file-part = { $file }: первые байты текста: { $bytes }, строк: { $rows }; остальное не просмотрено
inspect-files-more = и ещё файлов с теми же столбцами: { $files }, строк: { $rows }
inspect-unread = не просмотрены, потому что хватило первых, ещё файлы с теми же столбцами: { $files }
inspect-table = разделитель ячеек: { $delimiter }; строк до данных: { $header }; строк: { $rows }; столбцов: { $columns }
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
inspect-contest-votes = У избирателя в нём несколько голосов: { $votes }.
inspect-layout-register = Строка похожа на участок из реестра.
inspect-layout-unknown = Непонятно, что означает строка.
inspect-station = Участок указан в столбцах: { $columns }.
inspect-notes-above = Примечание над заголовком, строка { $line }: { $text }
inspect-notes-below = Примечание под данными, строка { $line }: { $text }
inspect-totals = Строк с итогами: { $rows }. Это не данные; первая, строка { $line }: { $text }
inspect-headers-again = Строк, повторяющих шапку: { $rows }; первая, строка { $line }: { $text }
inspect-sections = Строк, в которых указано место строк под ними: { $rows }; первая, строка { $line }: { $text }
inspect-last-sum = Последняя строка – сумма строк над ней, хотя так она не названа.
inspect-ragged = Строк с другим числом ячеек: { $rows }; первая, строка { $line }: { $text }
inspect-broken = Строк, которые не являются текстом UTF-8: { $rows }; первая, строка { $line }: { $text }
inspect-strange = не целое число, строка { $line }: { $cell }
inspect-columns = Столбцы
inspect-relations = Какие суммы сходятся (сравнено строк: { $rows })
inspect-relations-none = Ни один столбец не равен сумме других.
inspect-holds-everywhere = во всех строках: { $rows }
inspect-holds-but = во всех строках, кроме { $exceptions } из { $rows }; первая: { $place }
inspect-contradictions = Проверка, если столбцы поняты верно
inspect-contradiction = строк: { $rows }, первая { $place }: { $heading }
inspect-no-contradictions = ни одна строка не противоречит себе
inspect-toml = Начало election.toml; saylau init запишет его в папку
inspect-blank = пустых: { $cells }
inspect-different = разных: { $values }
inspect-different-more = разных: более { $values }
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
