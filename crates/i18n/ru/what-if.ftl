supposed-outcome-elected = { $options-plural ->
    [one] Победил бы кандидат
   *[other] Победили бы кандидаты
} { $options }.
supposed-outcome-elected-by-lot = По жребию { $options-plural ->
    [one] победил бы кандидат
   *[other] победили бы кандидаты
} { $options }.
supposed-outcome-runoff = { $options } вышли бы во второй тур.
supposed-outcome-repeat-election = Никто бы не победил: проводились бы повторные выборы.
supposed-outcome-not-elected = Никто бы не победил.
supposed-outcome-seats = Мандаты получили бы { $list }.
supposed-outcome-seats-vacant = Мандаты получили бы { $list }; вакантных мандатов осталось бы { $vacant }.
supposed-question-winner = кто победил бы ({ $choose } из: { $among })
supposed-text-elected = победил бы кандидат { $option }, { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
supposed-section-elected = Кто победил бы
supposed-mark-elected = победил бы
supposed-word-outcome-elected = кандидат победил бы
supposed-word-outcome-not-elected = никто бы не победил
supposed-seated-title = Кто получил бы мандаты по спискам
supposed-headline-seats = Список { $option } получил бы { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} из { $all }.
supposed-headline-no-first = { $option } получили бы по { $seats } { $seats-plural ->
    [one] мандату
    [few] мандата
   *[many] мандатов
} из { $all }.
supposed-headline-majority = Партия { $party } получила бы большинство: { $seats } из { $all } мандатов.
supposed-headline-most-seats = Партия { $party } получила бы больше всех мандатов: { $seats } из { $all }.
supposed-headline-filled = Было бы распределено мандатов: { $seats } из { $all }.
supposed-headline-all-filled = Были бы распределены все мандаты: { $all }.
supposed-headline-deputies-elected = Было бы распределено мандатов: { $seats }.
supposed-headline-seats-decided = Было бы распределено мандатов: { $seats }.
supposed-headline-deputies = Мандаты были бы распределены в { $decided } из { $all } { $all-plural ->
    [one] округа
   *[other] округов
}.
supposed-then-in = – барьер был бы пройден с запасом в { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
supposed-then-in-without-seat = – барьер был бы пройден, но мандатов бы не было.
supposed-stand-others = Остальные мандаты получили бы: { $list }.
supposed-ranked-in-round = Кандидат { $option } получил бы мандат в раунде { $round }.
supposed-ranked-elected = { $list-plural ->
    [one] Мандат получил бы кандидат
   *[other] Мандаты получили бы
} { $list }.
supposed-ranked-elected-without-quota = Не набрав квоты, { $list-plural ->
    [one] мандат получил бы кандидат
   *[other] мандаты получили бы
} { $list }.
supposed-ranked-mark-elected = получил бы мандат в раунде { $round }, { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
supposed-would-elect = { $options } { $options-plural ->
    [one] побеждает
   *[other] побеждают
}
supposed-would-elect-nobody = не побеждает никто
supposed-certain-elected = Кандидат { $option } победил бы при любых данных недостающих участков
supposed-certain-goes-on = Кандидат { $option } победил бы или вышел бы во второй тур при любых данных недостающих участков
supposed-step-majority-reached = Кандидат { $option } набрал бы требуемое большинство: { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
supposed-step-elected-without-vote = Остаётся только кандидат { $option }, который победил бы без голосования.
supposed-step-most-votes-elected = Кандидат { $option } получил бы мандат { $place }: { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}.
supposed-step-ranked-elected = Кандидат { $option } получил бы мандат в раунде { $round }.
supposed-step-one-list-takes-all = Только список { $list } преодолел бы барьер и получил бы все мандаты ({ $seats }).
supposed-step-remainder-seat = Список { $list } получил бы ещё один мандат по остатку { $remainder }.
supposed-step-reduced-seats = Список { $list } получил бы { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}: если { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} разделить на квоту и умножить на { $factor }, выходит { $product }.
supposed-step-reduced-seats-least = Список { $list } получил бы положенный минимум, { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}: если { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} разделить на квоту и умножить на { $factor }, выходит { $product }.
supposed-step-rest-of-seats = Список { $list } получил бы { $seats-plural ->
    [one] оставшийся
   *[other] оставшиеся
} { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}.
supposed-step-average-seats = Список { $list } получил бы { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} при { $votes } { $votes-plural ->
    [one] голосе
   *[other] голосах
}. Среднее последнего мандата — { $last }; у следующего было бы { $next }.
supposed-step-list-too-short = Список { $list } получил бы { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}, а в нём { $candidates } { $candidates-plural ->
    [one] кандидат
    [few] кандидата
   *[many] кандидатов
}, поэтому вакантных мандатов осталось бы { $vacant }.
supposed-headline-office = { $title }: { $options-plural ->
    [one] победил бы кандидат
   *[other] победили бы
} { $options }.
supposed-protocol-heading = Условный расчёт
supposed-protocol-decision = Каким был бы результат
