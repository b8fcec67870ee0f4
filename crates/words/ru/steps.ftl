# Что говорит каждый шаг решения. Ключи и значения заданы в saylau_tally::law::messages.

step-base-valid = Доли считаются от числа действительных бюллетеней: { $base }.
step-base-ballots = Доли считаются от числа всех бюллетеней, извлечённых из урн, включая недействительные: { $base }.
step-base-ballots-summed = Доли считаются от числа всех бюллетеней. Число извлечённых из урн не указано, поэтому оно сложено: голоса { $votes } + { $not_counted-any ->
        [yes] недействительные { $invalid } + не учитываемые { $not_counted }
       *[no] недействительные { $invalid }
    } = { $base }.
step-nobody-took-part = Никто не принял участия в голосовании: доли считать не от чего.
step-figure-missing = Не указано то, что нужно по закону: { $figure }.

step-quorum-reached = Приняли участие { $took_part } из { $entitled } имеющих на это право: голосование считается состоявшимся.
step-quorum-missed = Приняли участие { $took_part } из { $entitled } имеющих на это право: голосование признаётся несостоявшимся.
step-attendance-reached = Присутствуют { $present } из { $entitled } выборщиков: заседание правомочно.
step-attendance-missed = Присутствуют { $present } из { $entitled } выборщиков: заседание неправомочно.
step-sitting-quorum-reached = Приняли участие { $took_part } из { $present } присутствующих выборщиков: выборы считаются состоявшимися.
step-sitting-quorum-missed = Приняли участие { $took_part } из { $present } присутствующих выборщиков: выборы признаются несостоявшимися.
step-quorum-depends-on-invalid = Есть ли кворум, зависит от толкования закона: с недействительными бюллетенями приняли участие { $with_invalid }, без них — { $without_invalid } из { $entitled } имеющих на это право.
step-sitting-depends-on-invalid = Есть ли кворум заседания, зависит от толкования закона: с недействительными бюллетенями приняли участие { $with_invalid }, без них — { $without_invalid } из { $present } присутствующих.

step-majority-reached = { $option }: голосов { $votes }, требуемое большинство набрано.
step-majority-missed = { $option }: больше всех голосов, { $votes }, но требуемое большинство не набрано.
step-runoff-pair = Во второй тур голосования выходят двое с наибольшим числом голосов: { $first } ({ $first_votes }) и { $second } ({ $second_votes }).
step-runoff-pair-tied = Равное число голосов, по { $votes }: { $options }. Мест во втором туре на них: { $choose }. Кому они достаются, закон не говорит.
step-no-pair = Кандидат только один, и пары для второго тура нет.
step-no-second-round = Правило не предусматривает второго тура.

step-second-round-waits = Первый тур ещё не определил участников второго.
step-dropped-out = До второго тура выбыл участник: { $option }.
step-second-round-pair = Во втором туре участвуют: { $first } и { $second }.
step-pair-incomplete = Для второго тура не осталось полной пары. Остались: { $options }.
step-second-round-elected = { $option }: голосов { $votes }, больше, чем { $other } ({ $other_votes }).
step-second-round-tied = Во втором туре равное число голосов, по { $votes }: { $options }.
step-repeat-election = Проводятся повторные выборы с новым выдвижением кандидатов.
step-repeated-within-two-months = Выборы не состоялись; они повторяются в течение двух месяцев.
step-elected-without-vote = Остаётся только { $option }, избрание без голосования.
step-replacement-not-at-hand = Занимает ли кто-то место во втором туре и кто, сказано в редакции закона, которой нет под рукой. Следующие по числу голосов: { $options }.
step-law-silent = Ни один из имеющихся здесь текстов не говорит, что из этого следует.

step-most-votes = Больше всего голосов: { $option }, { $votes }.
step-no-rule = В файле выборов не указано правило, поэтому по этим голосам никто не избран.
step-part-of-an-election = Это участки одной части выборов. Здесь устанавливаются её данные; что следует из данных всех участков вместе, определяет вышестоящая комиссия.
step-most-votes-elected = Мандат { $place }: { $option }, голосов { $votes }.
step-equal-votes-for-seats = Равное число голосов, по { $votes }: { $options }. Мандатов на них осталось: { $choose }.

step-list-admitted = { $list }: голосов { $votes }, барьер преодолён.
step-list-below-bar = { $list }: голосов { $votes }, барьер не преодолён.
step-list-admitted-without-bar = { $list }: голосов { $votes }; правило не устанавливает барьера.
step-no-list-admitted = Ни один партийный список не преодолел барьер.
step-one-list-takes-all = Барьер преодолел только один партийный список, { $list }, и получает все мандаты: { $seats }.
step-next-list-admitted = Барьер преодолел только один партийный список, поэтому к распределению допускается следующий по числу голосов: { $list }, голосов { $votes }.
step-next-list-tied = Барьер преодолел только один партийный список, а у следующих за ним равное число голосов, по { $votes }: { $options }.
step-no-next-list = Барьер преодолел только один партийный список, и другого списка, который можно допустить, нет.

step-quota = Первое избирательное частное (квота): голоса допущенных списков { $votes }, делится мандатов { $seats }; { $quota }.
step-integer-seats = { $list }: голосов { $votes }, целая часть частного { $seats }, остаток { $remainder }.
step-remainder-seat = { $list } получает ещё один мандат по остатку { $remainder }.
step-remainders-equal-registration = Равные остатки, { $remainder }: { $options }. Мандат получает список, зарегистрированный ранее: { $chosen }.
step-remainders-equal = Равные остатки, { $remainder }: { $options }. Мандатов на них осталось: { $choose }. Порядок регистрации этого не решает.
step-reduced-seats = { $list }: голоса { $votes }, делённые на квоту и умноженные на { $factor }: { $product }. Мандатов: { $seats }.
step-reduced-seats-least = { $list }: голоса { $votes }, делённые на квоту и умноженные на { $factor }: { $product }. Даётся наименьшее число мандатов: { $seats }.
step-rest-of-seats = { $list } получает остальные мандаты: { $seats }.
step-average-seats = { $list }: голосов { $votes }, мандатов { $seats }. Среднее последнего мандата: { $last }; следующий стоил бы { $next }.
step-averages-equal = Равные средние, { $average }: { $options }. Мандатов на них осталось: { $choose }.
step-list-too-short = { $list }: мандатов получено { $seats }, кандидатов в списке { $candidates }; вакантными остаются { $vacant }.
step-seats-distributed = Распределено мандатов: { $seats }; вакантных: { $vacant }.

step-question-adopted = «За» проголосовали { $yes } из { $base }: решение считается принятым.
step-question-not-adopted = «За» проголосовали { $yes } из { $base }: решение не принято.
step-region-majority = { $region }: «за» { $yes } из { $base }, большинство есть.
step-region-no-majority = { $region }: «за» { $yes } из { $base }, большинства нет.
step-regions-reached = Большинство в регионах: { $regions } из { $of }, достаточно.
step-regions-missed = Большинство в регионах: { $regions } из { $of }, недостаточно.
step-regions-announced = Объявлено: большинство в { $regions } из { $of } регионов, этого достаточно. Источник: { $source }.
step-regions-announced-missed = Объявлено: большинство в { $regions } из { $of } регионов, этого недостаточно. Источник: { $source }.
step-regions-decide-amendment = Без большинства регионов не принимается только поправка к Конституции; в файлах не сказано, о чём этот вопрос.
step-rule-not-at-hand = Редакции того дня нет под рукой: избирало либо наибольшее число голосов, либо более половины, а иначе второй тур. Из данных не видно, чтобы у кого-то было более половины всех бюллетеней, включая недействительные, и итог зависит от этого.

step-ranked-majority = Действительных бюллетеней: { $ballots }. Для избрания нужно больше половины действующих голосов раунда.
step-ranked-quota = Квота — { $quota }: действительные бюллетени ({ $ballots }) делятся на число мандатов ({ $seats }) плюс один, и к целой части прибавляется единица.
step-ranked-earlier-rounds = Равные голоса в раунде { $round }: { $options }. По прежним раундам выбор сужается до: { $left }.
step-ranked-tie = Равенство голосов в раунде { $round }: { $options }.
step-ranked-elected = В раунде { $round } мандат получает { $option }.
step-decided-by-lot = По жребию от { $date }: { $chosen }.
step-decided-by-ruling = По решению от { $date }: { $chosen }.
step-reading-chosen = По решению от { $date } о толковании закона: { $reading }.

step-two-candidates-conflict = Кандидатов двое, и никто не избран: Конституция требует второго тура, Закон о выборах — повторных выборов. Применена Конституция.
step-one-candidate = В бюллетене был только один кандидат: { $option }.
step-one-candidate-against-law-on-elections = В бюллетене был только один кандидат: { $option }. Таких выборов закон не предусматривает: они продлеваются не более чем на два месяца, с новым выдвижением.
step-alone-in-second-round = Во втором туре остался один кандидат. Что за него тогда должно проголосовать более половины принявших участие, выведено по аналогии: до апреля 2004 года закон говорил так о Сенате.
step-first-round-not-given = Данные первого тура не представлены, поэтому не проверено, кто имел право участвовать во втором.
step-second-quorum-reading = Кворум выборщиков понимается как нужный и во втором туре: норма туров не различает.
step-region-supposed = Партийные списки есть только в маслихатах областей, городов республиканского значения и столицы, поэтому это принято за один из них; об этом говорит `level` в выборах.
step-filled-as-before = Мандат замещается так, как был получен, в округе; в этой редакции все мандаты очередных выборов распределяются по партийным спискам.
step-lists-not-in-election = Половина мандатов такого маслихата замещается по партийным спискам, а в выборах их нет.
step-regions-not-counted = Большинство в регионах взято как объявлено и из подсчёта не следует. Источник: { $source }.
step-withdrawn-on-ballot = { $option } – выбывший кандидат, оставшийся в бюллетене, голосов { $votes }: они считаются голосами принявших участие, но никого не избирают.
step-withdrawn-passed-over = { $option } – выбывший кандидат, он пропускается во всех бюллетенях.
step-write-ins-led = Вписанные имена среди лидеров по первым предпочтениям: { $votes }. Они считаются вместе и победить не могут: проверьте, не мог ли победить кто-то из них.
step-reduced-quota-reading = { $list }: мандатов { $seats } по квоте одного списка, преодолевшего барьер. С голосами обоих списков в квоте было бы { $otherwise }; какая верна, закон не говорит.
step-against-all-leads = Против всех подано больше голосов, { $votes }, чем за первого из кандидатов: { $option }, { $option_votes }.
step-base-depends = Числа бюллетеней не сходятся, и от этого зависит исход. При { $base } бюллетенях: { $outcome } ({ $options }). При { $other_base }: { $other_outcome } ({ $other_options }). Взято указанное в протоколах число.
step-sitting-not-checked = Число присутствующих выборщиков не указано, поэтому кворум заседания не проверен.
step-quorums-conflict = Два закона требуют разного кворума, и от этого зависит исход: приняли участие { $took_part }, присутствовали { $present }, всего имеют право { $entitled }.
step-entitled-differs = Число имеющих право голоса указано дважды и по-разному: { $entitled } и { $on_list }. Взято первое.
step-against-all-unforeseen = В бюллетене есть строка «Против всех», которой эта редакция закона не знает.
step-reduced-seats-rounded = { $list }: { $product } — не целое число, и закон не говорит, как его округлить; взята целая часть, { $seats }.
step-seats-left-empty = Кандидатов меньше, чем мандатов: избрано { $elected }, мандатов { $seats }.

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
