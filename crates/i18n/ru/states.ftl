# Как называется результат и что говорится о неполном подсчёте.

state-counting = { $counted } из { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}
state-counting-unknown = { $counted-plural ->
    [one] Подсчитан
   *[other] Подсчитано
} { $counted } { $counted-plural ->
    [one] участок
    [few] участка
   *[many] участков
}; по остальным данных нет
state-other-edition = Применена редакция { $name }, а не закон на день голосования
state-open = Не решено
state-certified = Утверждено: подписали { $signed } из { $members }
state-provisional = Предварительный подсчёт
state-final = Окончательный подсчёт
state-unofficial = Неофициальный подсчёт
state-counted = Окончательный подсчёт, не подписан
state-counted-with-commission = Окончательный подсчёт; кто его подписал, показывают подписи рядом с ним

expected-part = Учтены только участки этой части: { $part }.
expected-all-in = Поступили данные всех участков ({ $stations }).

decided-without = { $counted-plural ->
    [one] Учтён
   *[other] Учтено
} { $counted } из { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}. По решению комиссии итоги подведены без следующих: { $list }.
decided-without-some = { $counted-plural ->
    [one] Учтён
   *[other] Учтено
} { $counted } из { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}; без остальных итоги подведены по решению комиссии.
decided-station = { $station } ({ $voters } { $voters-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
})
decided-could-turn = Голоса избирателей недостающих участков могли изменить исход.
decided-accepted = Комиссия приняла как есть: { $list }.
outstanding-places = Не поступили данные: { $places }.
outstanding-partly = Не поступили данные части участков: { $places }.
outstanding-stations = Не поступили данные { $places-plural ->
        [one] участка
       *[other] участков
    } { $places }.
outstanding-rejected = { $places-plural ->
    [one] В протоколе участка { $places } есть ошибка, и он не учтён
   *[other] В протоколах участков { $places } есть ошибки, и они не учтены
}.
outstanding-more = ещё { $more }
completes-repeat = Это повторные выборы на незамещённые мандаты. Основные выборы: «{ $title }», { $date }, SHA-256 { $former }….
completes-by-election = Это выборы вместо выбывших. Основные выборы: «{ $title }», { $date }, SHA-256 { $former }….
decided-replaces = Эти итоги заменяют прежние, SHA-256 которых начинается с { $former }.
decided-outcome-was = Итог изменился. Прежний: { $outcome }.
decided-outcomes-changed = Итогов, отличающихся от заменённого результата: { $changed }.
below-corrected = Числа исправлены нижестоящими комиссиями: { $list }.
below-accepted = Замечания приняты нижестоящими комиссиями: { $list }.
below-unlisted = Ещё { $more } — в результате этой комиссии.

leads = { $leader } лидирует: { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}, на { $ahead } больше, чем набирает { $second }.
leads-alone = { $leader } набирает { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
leads-equal = { $options } пока набирают по { $votes } { $votes-plural ->
    [one] голосу
    [few] голоса
   *[many] голосов
}.
leads-nobody = Голосов пока нет.
leads-not-reported = Ещё не подсчитано: ни один участок не передал данных.
mark-leads = впереди
word-outcome-counting = идёт подсчёт

section-close = Каким был отрыв
sentence = { $text }.
close-note = Сколько голосов или бюллетеней изменили бы исход. Малое число ещё не говорит об ошибке.
close-ahead = { $first } впереди на { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}, ближайший соперник – { $second }
close-last-seat = { $first } получает последний мандат с отрывом в { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}, ближайший соперник – { $second }
close-over-bar = { $option } набирает { $votes-any ->
    [no] ровно столько голосов, сколько нужно
   *[yes] на { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } больше, чем нужно
}
close-below-bar = { $option } не добирает { $votes } { $votes-plural ->
    [one] голоса
   *[other] голосов
}
close-over-quorum = Кворум достигнут { $voters-any ->
    [no] без запаса
   *[yes] с запасом в { $voters } { $voters-plural ->
        [one] человека
        [few] человека
       *[many] человек
    }
}
close-below-quorum = До кворума не хватило { $voters } { $voters-plural ->
    [one] человека
   *[other] человек
}
close-would = Если иначе заполнить { $ballots } { $ballots-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
}, { $change }
close-after = Если иначе заполнить не менее { $ballots } { $ballots-plural ->
    [one] бюллетеня
   *[many] бюллетеней
}, { $change }.
close-votes = { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
close-ballots = { $ballots } { $ballots-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
}
would-tie = голосов становится поровну
would-open = исход остаётся открытым
would-elect = { $options } { $options-plural ->
    [one] побеждает
   *[other] побеждают
}
would-answer = побеждает ответ «{ $options }»
would-elect-nobody = не побеждает никто
would-runoff = { $options } выходят во второй тур
would-repeat = назначаются повторные выборы
would-move-seat = { $from } теряет мандат, а { $to } его получает
would-seats = мандаты получают { $list }
would-no-list = барьер не преодолевает никто
would-not-valid = голосование признаётся несостоявшимся
would-adopt = решение принимается
would-reject = решение не принимается
would-change = исход меняется
close-line = { $lead }. { $then }.
change-below-bar = { $option } не преодолевает барьер
change-over-bar = { $option } преодолевает барьер
change-too-few = { $option } не набирает нужного для победы числа голосов
change-enough = { $option } набирает достаточно голосов для победы
change-place = { $to } обгоняет соперника ({ $from })
change-seat = { $from } теряет мандат, а { $to } его получает
change-regions = иначе голосует достаточно регионов
change-quorum = меняется кворум
change-nobody = действительных голосов нет ни у кого

section-certain = Что уже ясно
certain-whole = Оставшиеся участки этого уже не изменят: { $outcome }
certain-question-open = Пока неясно: недостающие участки ещё могут изменить исход.
certain-voters = На недостающих участках { $voters } { $voters-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
}.
certain-elected = { $option } побеждает при любых данных недостающих участков
certain-refusal = Из-за варианта «{ $option }» мандат останется свободным при любых данных недостающих участков
certain-admitted = { $option } преодолевает барьер при любых данных недостающих участков
certain-goes-on = { $option } побеждает или выходит во второй тур при любых данных недостающих участков
certain-open = { $option } ещё сохраняет шансы
certain-short = { $option } ещё сохраняет шансы, но не добирает { $short } { $short-plural ->
    [one] голоса
   *[other] голосов
} до барьера
certain-out-of-reach = { $option } уже не имеет шансов
certain-seats = от { $from } до { $to } { $to-plural ->
    [one] мандата
   *[other] мандатов
}
certain-seats-exactly = { $from } { $from-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}
certain-one-station = Исход ещё может изменить один из этих участков: { $stations }.
certain-stations = Ни один участок в одиночку уже не изменит исход; вместе их нужно не менее { $stations }.
state-counted-by-hand = Окончательный подсчёт; подписи ставятся на бумажном протоколе
state-other-edition-than = Применена редакция { $name }, а не действовавшая в день голосования ({ $day })
state-what-if = Условный расчёт, а не результат выборов
