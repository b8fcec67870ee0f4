# Что говорит каждый шаг решения. Ключи и значения заданы в saylau_tally::law::messages.

step-base-valid = Проценты считаются от { $base } { $base-plural ->
        [one] действительного бюллетеня
       *[other] действительных бюллетеней
    }.
step-base-votes = Проценты считаются от числа всех голосов ({ $base }), потому что у каждого избирателя их несколько.
step-base-ballots = Проценты считаются от { $base } { $base-plural ->
        [one] бюллетеня, извлечённого
       *[other] бюллетеней, извлечённых
    } из урн, включая недействительные.
step-base-ballots-summed = Проценты считаются от всех бюллетеней. Сколько их извлечено из урн, не указано, поэтому число получено сложением: { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } + { $invalid } { $invalid-plural ->
        [one] недействительный
       *[other] недействительных
    }{ $not_counted-any ->
        [yes] {" "}+ { $not_counted } { $not_counted-plural ->
            [one] не учитываемый
           *[other] не учитываемых
        }
       *[no] {""}
    } = { $base }.
step-no-prevails = Мандаты, которые пришлись на вариант «{ $options }», остаются свободными.
step-nobody-took-part = Никто не принял участия в голосовании, поэтому процентов нет.
step-figure-missing = Не указано то, что нужно по закону: { $figure }.

step-quorum-reached = { $took_part-plural ->
        [one] Принял
       *[other] Приняли
    } участие { $took_part } из { $entitled } { $entitled-plural ->
        [one] имеющего
       *[other] имеющих
    } на это право: голосование считается состоявшимся.
step-quorum-missed = { $took_part-plural ->
        [one] Принял
       *[other] Приняли
    } участие { $took_part } из { $entitled } { $entitled-plural ->
        [one] имеющего
       *[other] имеющих
    } на это право: голосование признаётся несостоявшимся.
step-attendance-reached = { $present-plural ->
        [one] Присутствует
       *[other] Присутствуют
    } { $present } из { $entitled } { $entitled-plural ->
        [one] выборщика
       *[other] выборщиков
    }: заседание правомочно.
step-attendance-missed = { $present-plural ->
        [one] Присутствует
       *[other] Присутствуют
    } { $present } из { $entitled } { $entitled-plural ->
        [one] выборщика
       *[other] выборщиков
    }: заседание неправомочно.
step-sitting-quorum-reached = { $took_part-plural ->
        [one] Принял
       *[other] Приняли
    } участие { $took_part } из { $present } { $present-plural ->
        [one] присутствующего выборщика
       *[other] присутствующих выборщиков
    }: выборы считаются состоявшимися.
step-sitting-quorum-missed = { $took_part-plural ->
        [one] Принял
       *[other] Приняли
    } участие { $took_part } из { $present } { $present-plural ->
        [one] присутствующего выборщика
       *[other] присутствующих выборщиков
    }: выборы признаются несостоявшимися.
step-quorum-depends-on-invalid = Есть ли кворум, зависит от толкования закона: с недействительными бюллетенями { $with_invalid-plural ->
        [one] принял
       *[other] приняли
    } участие { $with_invalid }, без них — { $without_invalid } из { $entitled } { $entitled-plural ->
        [one] имеющего
       *[other] имеющих
    } на это право.
step-sitting-depends-on-invalid = Есть ли кворум заседания, зависит от толкования закона: с недействительными бюллетенями { $with_invalid-plural ->
        [one] принял
       *[other] приняли
    } участие { $with_invalid }, без них — { $without_invalid } из { $present } { $present-plural ->
        [one] присутствующего
       *[other] присутствующих
    }.

step-majority-reached = { $option } получает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и набирает требуемое большинство.
step-majority-missed = { $option } лидирует с { $votes } { $votes-plural ->
        [one] голосом
       *[other] голосами
    }, но не набирает требуемого большинства.
step-runoff-pair = Во второй тур голосования выходят двое с наибольшим числом голосов: { $first } ({ $first_votes }) и { $second } ({ $second_votes }).
step-runoff-of-tied = По кандидатам с равным числом голосов в течение месяца проводится повторное голосование: { $options }.
step-runoff-pair-tied = { $options } набирают по { $votes } { $votes-plural ->
        [one] голосу
        [few] голоса
       *[many] голосов
    } и претендуют на { $choose } { $choose-plural ->
        [one] место
        [few] места
       *[many] мест
    } во втором туре. Кто из них проходит, закон не говорит.
step-no-pair = Кандидат только один, и пары для второго тура нет.
step-no-second-round = Правило не предусматривает второго тура.

step-second-round-waits = Первый тур ещё не определил участников второго.
step-dropped-out = { $option } выбывает до второго тура.
step-second-round-pair = Во втором туре участвуют { $first } и { $second }.
step-second-round-candidates = Во втором туре участвуют { $options }.
step-pair-incomplete = Для второго тура не осталось полной пары. Остались: { $options }.
step-second-round-elected = { $option } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } — больше, чем { $other } ({ $other_votes }).
step-runoff-share-reached = { $option } набирает долю, нужную при повторном голосовании. Голосов: { $votes }.
step-runoff-share-missed = { $option } лидирует, но не набирает долю, нужную при повторном голосовании. Голосов: { $votes }.
step-second-round-tied = { $options } набирают во втором туре поровну, по { $votes } { $votes-plural ->
        [one] голосу
        [few] голоса
       *[many] голосов
    }.
step-repeat-election = Проводятся повторные выборы с новым выдвижением кандидатов.
step-repeated-within-two-months = Выборы не состоялись; они повторяются в течение двух месяцев.
step-elected-without-vote = Остаётся только { $option } и избирается без голосования.
step-replacement-not-at-hand = Занимает ли кто-то место во втором туре и кто, сказано в редакции закона, которой нет под рукой. Следующие по числу голосов: { $options }.
step-law-silent = Закон не говорит, что из этого следует.

step-most-votes = { $option } лидирует с { $votes } { $votes-plural ->
        [one] голосом
       *[other] голосами
    }.
step-no-rule = Правило не указано, поэтому по этим голосам никто не избран.
step-part-of-an-election = Это участки одной части выборов. Здесь устанавливаются её данные; что следует из данных всех участков вместе, определяет вышестоящая комиссия.
step-most-votes-elected = { $option } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и получает мандат { $place }.
step-equal-votes-for-seats = { $options } набирают по { $votes } { $votes-plural ->
        [one] голосу
        [few] голоса
       *[many] голосов
    } и претендуют на { $choose } { $choose-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }.

step-list-admitted = { $list } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и преодолевает барьер.
step-list-below-bar = { $list } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и не преодолевает барьер.
step-own-bar-met = { $list } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и преодолевает свой барьер.
step-own-bar-missed = { $list } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и не преодолевает свой барьер.
step-nation-base = Барьер измеряется по всем округам вместе; доли считаются от числа { $base }.
step-nation-bar-met = { $list } набирает по стране { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и преодолевает барьер.
step-nation-bar-missed = { $list } набирает по стране { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и не преодолевает барьер.
step-others-counted = { $option }: { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    }. Эти голоса действительны, но мандатов не дают.
step-others-lead = { $option }: { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    }, не меньше, чем у одного из лидеров. Если они поданы за одного человека, учтите их под его именем.
step-list-admitted-without-bar = { $list } набирает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    }; барьер к этому списку не применяется.
step-no-list-admitted = Ни один партийный список не преодолел барьер.
step-one-list-takes-all = Только { $list } преодолевает барьер и получает все мандаты ({ $seats }).
step-next-list-admitted = Барьер преодолел только один партийный список, поэтому к распределению допускается и следующий по числу голосов — { $list } с { $votes } { $votes-plural ->
        [one] голосом
       *[other] голосами
    }.
step-next-list-in-quota = Голоса списка { $list } тоже входят в расчёт квоты.
step-next-list-tied = Барьер преодолел только один партийный список, а следующие за ним { $options } набирают поровну, по { $votes } { $votes-plural ->
        [one] голосу
        [few] голоса
       *[many] голосов
    }.
step-no-next-list = Барьер преодолел только один партийный список, и другого списка, который можно допустить, нет.

step-quota = Первое избирательное частное (квота) равно { $quota }: { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } допущенных списков делим на { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }.
step-integer-seats = { $list }: { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } — это { $seats } { $seats-plural ->
        [one] полная квота
        [few] полные квоты
       *[many] полных квот
    }, остаток { $remainder }.
step-remainder-seat = { $list } получает ещё один мандат по остатку { $remainder }.
step-remainders-equal-registration = { $options } имеют равные остатки, { $remainder }. { $chosen } { $chosen-plural ->
        [one] получает мандат как список, зарегистрированный
       *[other] получают по мандату как списки, зарегистрированные
    } ранее.
step-remainders-equal = { $options } имеют равные остатки, { $remainder }, и претендуют на { $choose } { $choose-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }. Порядок регистрации этого не решает.
step-reduced-seats = { $list } получает { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }: если { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } разделить на квоту и умножить на { $factor }, выходит { $product }.
step-reduced-seats-least = { $list } получает положенный минимум, { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }: если { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } разделить на квоту и умножить на { $factor }, выходит { $product }.
step-rest-of-seats = { $list } получает { $seats-plural ->
        [one] оставшийся
       *[other] оставшиеся
    } { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }.
step-average-seats = { $list } получает { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    } при { $votes } { $votes-plural ->
        [one] голосе
       *[other] голосах
    }. Среднее последнего мандата — { $last }; у следующего было бы { $next }.
step-averages-equal = { $options } имеют равные средние, { $average }, и претендуют на { $choose } { $choose-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }.
step-list-too-short = { $list } получает { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }, а в списке { $candidates } { $candidates-plural ->
        [one] кандидат
        [few] кандидата
       *[many] кандидатов
    }, поэтому { $vacant } { $vacant-plural ->
        [one] мандат остаётся вакантным
        [few] мандата остаются вакантными
       *[many] мандатов остаются вакантными
    }.
step-seats-distributed = { $seats-plural ->
        [one] Распределён
       *[other] Распределено
    } { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }; { $vacant-any ->
        [yes] { $vacant } { $vacant-plural ->
            [one] остаётся вакантным
           *[other] остаются вакантными
        }
       *[no] вакантных нет
    }.

step-question-adopted = «За» { $yes-plural ->
        [one] проголосовал
       *[other] проголосовали
    } { $yes } из { $base }: решение считается принятым.
step-question-not-adopted = «За» { $yes-plural ->
        [one] проголосовал
       *[other] проголосовали
    } { $yes } из { $base }: решение не принято.
step-region-majority = { $region }: «за» { $yes } из { $base }, большинство есть.
step-region-no-majority = { $region }: «за» { $yes } из { $base }, большинства нет.
step-regions-reached = Большинство есть в { $regions } из { $of } { $of-plural ->
        [one] региона
       *[other] регионов
    }, этого достаточно.
step-regions-missed = Большинство есть в { $regions } из { $of } { $of-plural ->
        [one] региона
       *[other] регионов
    }, этого недостаточно.
step-regions-announced = Объявлено: большинство в { $regions } из { $of } { $of-plural ->
        [one] региона
       *[other] регионов
    }, этого достаточно. Источник: { $source }.
step-regions-announced-missed = Объявлено: большинство в { $regions } из { $of } { $of-plural ->
        [one] региона
       *[other] регионов
    }, этого недостаточно. Источник: { $source }.
step-regions-decide-amendment = Без большинства регионов не принимается только поправка к Конституции; в файлах не сказано, о чём этот вопрос.
step-rule-not-at-hand = Редакции того дня нет под рукой: избирало либо наибольшее число голосов, либо более половины, а иначе второй тур. Из данных не видно, чтобы у кого-то было более половины всех бюллетеней, включая недействительные, и итог зависит от этого.

step-ranked-majority = В подсчёте { $ballots } { $ballots-plural ->
        [one] действительный бюллетень
        [few] действительных бюллетеня
       *[many] действительных бюллетеней
    }. Для избрания нужно больше половины действующих голосов раунда.
step-ranked-quota = Квота — { $quota }: действительные бюллетени ({ $ballots }) делятся на число мандатов ({ $seats }) плюс один, и к целой части прибавляется единица.
step-ranked-earlier-rounds = { $options } набирают в раунде { $round } поровну. По прежним раундам из них { $left-plural ->
        [one] остаётся
       *[other] остаются
    } { $left }.
step-ranked-tie = { $options } набирают в раунде { $round } поровну.
step-ranked-elected = В раунде { $round } мандат получает { $option }.
step-decided-by-lot = { $date-any ->
    [yes] По жребию от { $date }: { $chosen }.
   *[no] По жребию: { $chosen }.
}
step-decided-by-ruling = { $date-any ->
    [yes] По решению от { $date }: { $chosen }.
   *[no] По решению: { $chosen }.
}
step-reading-chosen = { $date-any ->
    [yes] По решению от { $date } о толковании закона: { $reading }.
   *[no] По решению о толковании закона: { $reading }.
}

step-two-candidates-conflict = Кандидатов двое, и никто не избран: Конституция требует второго тура, Закон о выборах — повторных выборов. Применена Конституция.
step-two-candidates-open = Ни один из двух кандидатов не избран. Закон назначает повторное голосование только при большем числе кандидатов и не назначает повторных выборов.
step-one-candidate = { $option } — единственный кандидат в бюллетене.
step-one-candidate-against-law-on-elections = { $option } — единственный кандидат в бюллетене. Таких выборов закон не предусматривает: они продлеваются не более чем на два месяца, с новым выдвижением.
step-akim-election-postponed = Если кандидатов меньше двух, выборы акима переносятся на срок до 15 дней.
step-first-round-not-given = Данные первого тура не представлены, поэтому не проверено, кто имел право участвовать во втором.
step-second-quorum-reading = Кворум выборщиков применён и ко второму туру, так как норма туров не различает.
step-region-supposed = Партийные списки есть только в маслихатах областей, городов республиканского значения и столицы, поэтому предполагается, что это один из них. Указать это можно через `level` в election.toml.
step-filled-as-before = Мандат замещается так, как был получен, в округе; в этой редакции все мандаты очередных выборов распределяются по партийным спискам.
step-lists-not-in-election = Половина мандатов такого маслихата замещается по партийным спискам, а в выборах их нет.
step-regions-not-counted = Большинство в регионах взято как объявлено и из подсчёта не следует. Источник: { $source }.
step-withdrawn-on-ballot = { $option } выбывает, но остаётся в бюллетене и получает { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    }. Такие голоса считаются голосами принявших участие, но никого не избирают.
step-withdrawn-passed-over = { $option } – выбывший кандидат, он пропускается во всех бюллетенях.
step-write-ins-led = Вписанные имена набирают { $votes } { $votes-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } и входят в число лидеров по первым предпочтениям. Они считаются вместе и победить не могут: проверьте, не мог ли победить кто-то из них.
step-against-all-leads = { $option } лидирует среди кандидатов с { $option_votes } { $option_votes-plural ->
        [one] голосом
       *[other] голосами
    }, но против всех подано больше — { $votes }.
step-base-depends = Числа бюллетеней не сходятся, и от этого зависит исход. При { $base } { $base-plural ->
        [one] бюллетене
       *[other] бюллетенях
    }: { $outcome } ({ $options }). При { $other_base }: { $other_outcome } ({ $other_options }). Взято указанное в протоколах число.
step-sitting-not-checked = Число присутствующих выборщиков не указано, поэтому кворум заседания не проверен.
step-quorums-conflict = Два закона требуют разного кворума, и от этого зависит исход: приняли участие { $took_part }, присутствовали { $present }, всего имеют право { $entitled }.
step-entitled-differs = Число имеющих право голоса указано и как { $entitled }, и как { $on_list }. Взято первое.
step-against-all-unforeseen = В бюллетене есть строка «Против всех», которой эта редакция закона не знает.
step-seats-left-empty = Кандидатов меньше, чем мандатов, поэтому { $elected-plural ->
        [one] замещён
       *[other] замещено
    } только { $elected } из { $seats } { $seats-plural ->
        [one] мандата
       *[other] мандатов
    }.

word-account-in_boxes = бюллетени, извлечённые из урн
word-account-invalid = недействительные бюллетени
word-account-on_list = число избирателей в списке
word-account-present = присутствующие выборщики
word-account-valid = действительные бюллетени
word-account-regions = данные по каждому региону
word-account-preferences = предпочтения после первого: для них нужны и ранжированные бюллетени, и правило, которое их учитывает
word-account-written_in = голоса за каждое вписанное имя
word-account-by = довыборы ли это; в этой редакции все мандаты очередных выборов замещаются по партийным спискам
word-reading-with-invalid = недействительные бюллетени считаются участием
word-reading-without-invalid = недействительные бюллетени участием не считаются
word-reading-constitutional-amendment = поправка к Конституции
word-reading-other-question = другой вопрос
word-reading-most-votes = избирает наибольшее число голосов
word-reading-more-than-half = избирает более половины голосов, иначе второй тур
word-reading-next-by-votes = место занимает следующий по числу голосов
word-reading-nobody-replaces = места не занимает никто
word-reading-runoff = проводится повторное голосование
word-reading-repeat-election = проводятся повторные выборы
word-outcome-elected = кандидат избран
word-outcome-runoff = второй тур голосования
word-outcome-repeat-election = повторные выборы
word-outcome-leads = больше всего голосов
word-outcome-figures = только данные
word-outcome-not-elected = никто не избран
word-outcome-seats = мандаты распределены
word-outcome-not-distributed = мандаты не распределены
word-outcome-not-valid = голосование не состоялось
word-outcome-adopted = решение принято
word-outcome-not-adopted = решение не принято
word-outcome-unresolved = не решено
