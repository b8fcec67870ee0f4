# Недействительное и повторное голосование, сообщения в начале результата.

annulment-decision = { $area ->
    [station] { $count ->
        [one] Голосование на участке { $places }
       *[other] Голосование на участках { $places }
    }
    [region] { $count ->
        [one] Голосование в регионе { $places }
       *[other] Голосование в регионах { $places }
    }
    [constituency] { $count ->
        [one] Голосование в округе { $places }
       *[other] Голосование в округах { $places }
    }
   *[whole] Всё голосование
} признано недействительным ({ $author }, { $date }): { $reason }.
annulment-awaited = Ожидается повторное голосование.
annulment-repeated = Вместо него учтено повторное голосование ({ $date }).
annulment-seat-open = До повторных выборов там никто не избран.
annulment-not-counted = Его данные не учитываются.
annulment-covered = На это место распространяется и более позднее решение.
annulment-turnout = Явка составляет { $without } без мест с недействительным голосованием и { $with } вместе с ними.
annulment-repeat-elections = Число округов, где предстоят повторные выборы: { $number }.
annulment-repeat-votings = Число регионов или округов, где предстоит повторное голосование: { $number }.

section-annulled = Данные недействительного голосования (не учтены)
column-annulment = Номер решения о недействительности
annulled-stations = { $count ->
    [one] Участок { $list }
   *[other] Участки { $list }
}
annulled-no-protocol = Без протокола: { $list }.
annulled-withheld = Данные не публикуются: они могут раскрыть чей-то голос.
annulled-corrected = Исправлено до решения о недействительности, участок { $station }: { $figure }, { $old } → { $new } ({ $author }, { $date }: { $reason }).

notice-withdrawn = Выбыли, но остались в бюллетене: { $list }.
notice-dropped-out = Выбыли до второго тура: { $list }.
notice-corrected = Участки с исправленными данными: { $list }.

finding-repeat-voting-pending = Голосование на участке { $station } признано недействительным, а данных повторного голосования ещё нет.
    .heading = Ожидается повторное голосование
    .help = Добавьте данные параметрами --repeat-voting FILE --repeat-date DAY. До этого удостоверяйте с --provisional.

step-annulled = Голосование на { $stations } { $stations-plural ->
    [one] участке
   *[other] участках
} признано недействительным решением от { $date }. Его данные не учитываются.
step-repeat-voting-counted = Вместо них учтено повторное голосование ({ $date }) на { $stations } { $stations-plural ->
    [one] участке
   *[other] участках
}.
step-repeat-voting-awaited = Ожидается повторное голосование на { $stations } { $stations-plural ->
    [one] участке
   *[other] участках
}.
step-annulled-seat-open = Голосов для подсчёта не осталось, поэтому до повторных выборов никто не избран.
step-quorum-by-reading = Если { $reading }, участвовали { $took_part } из { $entitled }.
step-quarter-of-stations-annulled = Голосование недействительно не менее чем на четверти участков: { $annulled } из { $all }. Центральная избирательная комиссия может не признать выборы.
step-quarter-of-regions-annulled = Голосование недействительно не менее чем в четверти регионов: { $annulled } из { $all }. Центральная избирательная комиссия может не признать выборы.
word-reading-without-annulled = участки с недействительным голосованием не учитываются ни в числе избирателей, ни в явке
word-reading-with-annulled-voters = участки с недействительным голосованием учитываются только в числе избирателей
word-reading-with-annulled-ballots = участки с недействительным голосованием учитываются и в числе избирателей, и в явке
annulment-places = { $area ->
    [station] { $count ->
        [one] Участок { $places }
       *[other] Участки { $places }
    }
    [region] { $places }
    [constituency] { $count ->
        [one] Округ { $places }
       *[other] Округа { $places }
    }
   *[whole] Всё голосование
}
mark-annulled = недействительно
annulled-not-counted = не учтено: { $votes }
observed-annulled-stations = Не сравнивались ({ $all }): { $list }. { $act }
observed-repeated-stations = Сравнены с повторным голосованием ({ $all }): { $list }. { $act }
outcome-annulled = Голосование признано недействительным. { $outcome }
