# Как называется результат и что говорится о неполном подсчёте.

state-counting = Участков: { $counted } из { $stations }
state-counting-unknown = Подсчитано участков: { $counted }; по остальным данных нет
state-other-edition = По редакции «{ $name }», а не по закону того дня
state-open = Не решено
state-certified = Утверждено: подписали { $signed } из { $members }
state-unofficial = Неофициальный подсчёт
state-counted = Окончательный подсчёт, не подписан
state-counted-with-commission = Окончательный подсчёт; кто его подписал, показывают подписи рядом с ним

expected-not-stated = В файлах не сказано, сколько всего участков; считаем, что данные полные.
expected-part = Учтены только участки этой части: { $part }.
expected-all-in = Поступили данные всех участков: { $stations }.

decided-without = Учтено участков: { $counted } из { $stations }. По решению комиссии итоги подведены без участков: { $list }.
decided-without-some = Учтено участков: { $counted } из { $stations }; без остальных итоги подведены по решению комиссии.
decided-station = { $station } (избирателей: { $voters })
decided-could-turn = Голоса избирателей недостающих участков могли изменить исход.
decided-accepted = Комиссия приняла как есть: { $list }.
decided-replaces = Эти итоги заменяют прежние, запись которых начинается с { $former }.

leads = Впереди { $leader }, голосов: { $votes }; отрыв от следующего ({ $second }): { $ahead }.
leads-alone = { $leader }, голосов: { $votes }.
leads-equal = Пока голосов поровну, по { $votes }: { $options }.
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
close-last-seat = Последний мандат: { $first }, отрыв – { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}, ближайший соперник – { $second }
close-over-bar = { $option }: голосов { $votes-any ->
    [no] ровно столько, сколько нужно
   *[yes] на { $votes } больше, чем нужно
}
close-below-bar = { $option }: не хватило { $votes } { $votes-plural ->
    [one] голоса
   *[many] голосов
}
close-would = Если бы { $ballots } { $ballots-plural ->
    [one] бюллетень был заполнен
    [few] бюллетеня были заполнены
   *[many] бюллетеней были заполнены
} иначе, { $change }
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
would-tie = голосов было бы поровну
would-open = исход остался бы открытым
would-elect = избрали бы: { $options }
would-elect-nobody = никого бы не избрали
would-runoff = был бы второй тур: { $options }
would-repeat = прошли бы повторные выборы
would-move-seat = один мандат перешёл бы: { $from } → { $to }
would-seats = мандаты распределились бы так: { $list }
would-no-list = барьер не преодолел бы никто
would-not-valid = голосование не состоялось бы
would-adopt = решение было бы принято
would-reject = решение не было бы принято
would-change = исход был бы другим
close-line = { $lead }. { $then }.
change-below-bar = { $option } не преодолевает барьер
change-over-bar = { $option } преодолевает барьер
change-place = { $to } обгоняет соперника ({ $from })
change-seat = мандат переходит: { $from } → { $to }
change-regions = иначе голосует достаточно регионов
change-quorum = меняется кворум
change-nobody = действительных голосов нет ни у кого

section-certain = Что уже ясно
certain-whole = Оставшиеся участки этого уже не изменят: { $outcome }
certain-question-open = Пока неясно: недостающие участки ещё могут изменить исход.
certain-voters = Избирателей на недостающих участках: { $voters }.
certain-elected = { $option }: избрание обеспечено при любых данных недостающих участков
certain-admitted = { $option }: барьер преодолён при любых данных недостающих участков
certain-goes-on = { $option }: избрание или второй тур обеспечены при любых данных недостающих участков
certain-open = { $option }: открыто
certain-short = { $option }: открыто, до барьера не хватает голосов: { $short }
certain-out-of-reach = { $option }: шансов уже нет
certain-seats = мандатов от { $from } до { $to }
certain-seats-exactly = мандатов: { $from }
certain-one-station = Исход ещё может изменить один из этих участков: { $stations }.
certain-stations = Ни один участок в одиночку уже не изменит исход; вместе их нужно не менее { $stations }.
