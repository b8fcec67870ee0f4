# Что `saylau init` и `saylau tally` говорят о файлах.

init-written = Записан { $file }.
init-fill-in = Сначала заполните таблицы: { $files }
init-open = Ещё не указано; без этого ничего нельзя определить:
init-check = Предположения, проверьте их:
init-open-date = день голосования (date)
init-open-rule = правило, по которому определяют результат: --rule или [contest.rule]
init-open-seats = сколько мандатов: --seats или seats в [contest.rule]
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
tally-more = и ещё { $more }
tally-blank = Бюллетени без отметок
tally-overvoted = Бюллетени с лишними отметками
tally-equal = { $first } и { $second }: голосов поровну
tally-stations = { $stations } { $stations-plural ->
    [one] участок
    [few] участка
   *[many] участков
}
