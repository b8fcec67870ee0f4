# Голосования Палат и других органов и процедуры из нескольких голосований. Ключи и значения — из saylau_tally::law::chamber,
# condition и procedure.

absences-more = Отсутствовали более трёх раз:
absences-perhaps = Возможно, отсутствовали более трёх раз:
absences-fewer = Отсутствовали не более трёх раз:
absences-none = Отсутствовавших нет.
absences-of = { $member }: { $absent } { $absent-plural ->
        [one] пропуск
        [few] пропуска
       *[many] пропусков
    }
absences-unclear = неясно: { $days }
absences-reasons = Отсутствие без уважительных причин более трёх раз влечёт взыскание (Конституция, ст. 52(2)). Была ли причина уважительной, списки не говорят; отсутствие на заседаниях комитетов прибавляется. Решает Палата: saylau vote СПИСОК --motion deputy-penalty --fact absences=ЧИСЛО

vote-heading = Голосование: { $motion }, { $moment }
vote-outcome-line = Итог: { $outcome }
vote-figures = { $body }: общее число { $total }; присутствуют { $present }; за { $for }, против { $against }, воздержались { $abstained }
vote-signatures = { $body }: общее число { $total }; подписали { $for }
vote-reasons = Почему:
vote-findings = { $findings-any ->
        [yes] К голосам есть { $findings } { $findings-plural ->
            [one] замечание
            [few] замечания
           *[many] замечаний
        }
       *[no] Замечаний к голосам нет
    }. { $rows-any ->
        [yes] { $rows-plural ->
            [one] Отложена
            [few] Отложены
           *[many] Отложено
        } { $rows } { $rows-plural ->
            [one] строка
            [few] строки
           *[many] строк
        }
       *[no] Отложенных строк нет
    }.
vote-kicker = Голосование
vote-wording = По Конституции в редакции { $name } года.
vote-other-wording = В день голосования действовала другая редакция Конституции.
vote-by-name = Поимённый список – в votes.csv.
facts-in-folder = В vote.toml это стоит в [facts]: { $facts }
facts-in-list = В командной строке: { $facts }
facts-in-event = В файле дела это стоит в событии: facts = { $facts }
minutes-heading = Для протокола:
minutes-adopted = { $moment } по вопросу «{ $what }» решение принято: { $counts } ({ $articles }){ $then }.
minutes-not-adopted = { $moment } по вопросу «{ $what }» решение не принято: { $counts } ({ $articles }){ $then }.
minutes-no-quorum = { $moment } по вопросу «{ $what }» решения нет из-за отсутствия кворума: { $counts } ({ $articles }).
minutes-inadmissible = { $moment } вопрос «{ $what }» не мог быть поставлен на голосование, так как не выполнено условие ({ $articles }).
minutes-quorate = { $moment } заседание имело кворум: { $counts } ({ $articles }).
minutes-votes = { $body } – за { $for }, против { $against }, воздержались { $abstained }, необходимо { $needed } от общего числа { $total }
minutes-votes-for = { $body } – за { $for }, необходимо { $needed } от общего числа { $total }
minutes-signed = { $body } – подписали { $for }, необходимо { $needed } от общего числа { $total }
minutes-present = { $body } – присутствуют { $present }, необходимо { $needed } от общего числа { $total }
minutes-wording = по редакции { $name } года, которая в этот день не действовала
column-body = Орган
column-total = Общее число
column-present = Присутствуют
column-for = За
column-against = Против
column-abstained = Воздержались
column-signed = Подписали
column-not-known = Неизвестно
case-heading = Процедура: { $procedure }
case-event = { $moment } · { $event }: { $from } → { $to }
case-lapse = { $moment } · срок истёк: { $from } → { $to }
case-refused = { $moment } · { $event }: ОТКЛОНЕНО; остаётся «{ $from }»
case-open = { $moment } · { $event }: НЕ РЕШЕНО; пока остаётся «{ $from }»
case-state = Состояние: { $state }
case-ended = Дальнейших шагов нет.
case-due = Не позднее { $last }
case-due-then = Не позднее { $last }; затем наступает само собой: { $lapse }
case-next = Что может последовать:
case-next-event = { $event } → { $to }
case-next-vote = { $event } → { $to }, если решение принято; иначе → { $otherwise }
case-next-after = только после { $moment }

step-presence-missed = { $body }, кворум: присутствуют { $part } из общего числа { $total }; нужно { $needed }, не хватает { $short }.
step-presence-exact = { $body }, кворум: присутствуют { $part } из общего числа { $total }; нужно { $needed }, набрано ровно столько.
step-presence-exceeded = { $body }, кворум: присутствуют { $part } из общего числа { $total }; нужно { $needed }, на { $spare } больше.
step-bar-missed = { $body }: { $part } { $part-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } «за» из общего числа { $total }; нужно { $needed }, не хватает { $short }.
step-bar-exact = { $body }: { $part } { $part-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } «за» из общего числа { $total }; нужно { $needed }, набрано ровно столько.
step-bar-exceeded = { $body }: { $part } { $part-plural ->
        [one] голос
        [few] голоса
       *[many] голосов
    } «за» из общего числа { $total }; нужно { $needed }, на { $spare } больше.
step-signatures-missed = { $body }: подписали { $part } из общего числа { $total }; нужно { $needed }, не хватает { $short }.
step-signatures-exact = { $body }: подписали { $part } из общего числа { $total }; нужно { $needed }, набрано ровно столько.
step-signatures-exceeded = { $body }: подписали { $part } из общего числа { $total }; нужно { $needed }, на { $spare } больше.
step-votes-do-not-add-up = { $body }: цифры противоречат друг другу — голосов больше, чем присутствующих, или присутствующих больше общего числа.
step-presence-not-stated = { $body }: число присутствующих не указано, поэтому кворум не проверить.
step-total-cannot-be = { $body }: орган, в котором { $seats } { $seats-plural ->
        [one] место
        [few] места
       *[many] мест
    }, не может голосовать при общем числе { $total }. Исправьте общее число или укажите число мест.
step-chairperson-decides = { $body }: голоса разделились поровну, по { $votes }. Решающим является голос Председателя ({ $chairperson }).
step-vote-is-repeated = Голоса разделились поровну, по { $votes }, в отсутствие Председателя. У того, кто его замещает, решающего голоса нет: голосование повторяется с участием отсутствовавшего члена.
step-facts-missing = Нужно для решения, но никем не указано: { $facts }.
step-facts-supposed = Есть ли такое препятствие, никто не указал, а итог верен, только если его нет: { $facts }.
step-total-number-open = { $body }: занято { $in_office } из { $seats } { $seats-plural ->
        [one] места
       *[other] мест
    }, а что из этого общее число, ни один закон не говорит. От числа мест нужно { $needed_of_seats } ({ $by_seats }). От числа избранных нужно { $needed_in_office } ({ $by_in_office }). Решение об этом указывается как total_number = "seats" или "in-office".
step-accusation-base-reading = Норма говорит о большинстве депутатов, не называя общего числа; взято общее число, как в следующем предложении того же пункта.
step-quorum-set-elsewhere = Кворум этого органа установлен не Конституцией и здесь не проверяется.
step-vacant-seats = { $body }: занято { $in_office } из { $seats } { $seats-plural ->
        [one] места
       *[other] мест
    }. От числа мест нужно { $needed_of_seats }, от числа избранных { $needed_in_office }; итог один и тот же.
step-council-abstention = { $abstained-plural ->
        [one] Воздержался
       *[other] Воздержались
    } { $abstained } { $abstained-plural ->
        [one] член
        [few] члена
       *[many] членов
    } Совета. Присутствующие члены Конституционного Совета воздерживаться не вправе.
step-hangs-on-doubt = { $body }: итог зависит от { $votes } { $votes-plural ->
        [one] голоса, который
       *[other] голосов, которые
    } нельзя установить; см. замечания.
step-vote-outcome = { $motion }: { $outcome }.

step-condition-fifth-of-parliament = Инициатива не менее одной пятой от общего числа депутатов Парламента (инициаторов { $initiators }, общее число { $total }, нужно { $needed }): { $result }.
step-condition-third-of-majilis = Инициатива не менее одной трети от общего числа депутатов Мажилиса (инициаторов { $initiators }, общее число { $total }, нужно { $needed }): { $result }.
step-condition-third-of-chamber = Инициатива не менее одной трети от общего числа депутатов Палаты (инициаторов { $initiators }, общее число { $total }, нужно { $needed }): { $result }.
step-condition-proposed-by = Кто вносит ({ $by }): { $result }.
step-condition-two-readings = Не менее двух чтений (число проведённых — { $readings }): { $result }.
step-condition-concluded = Необходимое заключение ({ $expert }): { $result }.
step-condition-equal-commission = Комиссия из равного числа депутатов от каждой Палаты и специалистов медицины; Сенат { $senate }, Мажилис { $majilis }, специалисты { $physicians }: { $result }.
step-condition-secret = Тайное голосование: { $result }.
step-condition-month-from-objections = Возражения направлены { $since }; последний день голосования { $last }; день голосования { $date }: { $result }. После последнего дня возражения считаются принятыми.
step-condition-two-months-from-accusation = Обвинение предъявлено { $since }; последний день решения { $last }; день голосования { $date }: { $result }. После последнего дня обвинение признаётся отклонённым.
step-condition-six-months-from-first-appeal = Истекли шесть месяцев со дня первого обращения; первое обращение { $since }, голосование { $moment }: { $result }.
step-condition-48-hours-from-call = Не ранее чем через сорок восемь часов после постановки вопроса; поставлен { $since }, голосование { $moment }: { $result }.
step-condition-twice-a-year = Не более двух раз в год (число прежних случаев в этом году — { $before }): { $result }.
step-condition-delegated-for-a-year = Полномочия делегированы не более чем на один год; с { $from } по { $until }: { $result }.
step-condition-stated = Необходимое условие ({ $fact }): { $result }.
step-condition-unless = Есть ли препятствие ({ $fact })? Ответ — «{ $stated }». Условие об отсутствии препятствия: { $result }.
step-condition-not-acting-president = Лицо, принявшее на себя полномочия Президента, не вправе инициировать изменения и дополнения в Конституцию (кто вносит — { $by }): { $result }.
step-condition-chairperson-nominated = В Сенате кандидатуру выдвигает Президент, в Мажилисе — депутаты (здесь — { $by }): { $result }.
step-condition-government-resolution = По проекту, сокращающему доходы или увеличивающему расходы государства, есть положительное заключение Правительства: { $result }.
step-condition-not-in-last-six-months = Не в последние шесть месяцев срока полномочий Президента; срок истекает { $ends }, день акта { $date }: { $result }.
step-condition-year-from-dissolution = Не в течение одного года после предыдущего роспуска; предыдущий роспуск { $since }, сейчас { $moment }: { $result }.

step-event-happened = { $event } → { $state }.
step-vote-changed-nothing = { $event }: голосование ничего не меняет; остаётся «{ $state }».
step-term-ran-out = Срок истёк { $last }; само собой наступает: { $state }.
step-term-ran-out-silently = Срок истёк { $last }, а Конституция не говорит, что следует дальше. Состояние прежнее: { $state }.
step-refused-order = Не в том порядке: { $event } — невозможно в состоянии «{ $state }».
step-refused-early = Слишком рано: { $event } в состоянии «{ $state }»; срок считается от { $since } и не истёк.
step-refused-late = Слишком поздно и без последствий: { $event }; последний день был { $last }. Состояние: { $state }.
step-happened-late = С опозданием: { $event }; последний день был { $last }. Что следует из опоздания, закон не говорит, и действие остаётся в силе.
step-term-over-recess = В срок: { $event }. Срок истёк бы { $otherwise }; пока у Парламента нет сессии, он не истекает, последний день { $last }. Для сроков до 3 октября 2013 года это толкование.
step-waits-for-an-answer = Не решено: { $event }. Что-то до этого ждёт ответа, и пока его нет, ничего не следует; дело стоит на «{ $state }».
step-refused-backwards = { $event }: дата раньше последнего события; остаётся «{ $state }».
step-condition-absent = Отсутствие без уважительных причин более трёх раз или передача голоса (число отсутствий — { $absences }): { $result }.
step-condition-seven-committees = Не более семи постоянных комитетов (их число вместе с этим — { $committees }): { $result }.
step-condition-not-rejected = Не отклонена двумя третями от общего числа депутатов каждой Палаты: { $result }.
step-outside-the-session = День голосования – { $date } – между очередными сессиями: в это время проводится только внеочередная совместная сессия и только по вопросам, ради которых она созвана.
step-refused-other-body = { $event }: первое обращение сделала другая Палата ({ $first }), а каждая действует самостоятельно. Для этой ({ $body }) оно первое и идёт отдельным делом; остаётся «{ $state }».
step-refused-without-vote = { $event } — голосование ({ $motion }), а нужных голосов Палат или органа нет либо даны другие.
step-refused-without-referendum = { $event }: цифры референдума не указаны или противоречат друг другу.
step-referendum-valid = Референдум считается состоявшимся, если участвовало более половины имеющих право: { $part } из { $total }.
step-referendum-adopted = Принято, если «за» проголосовало более половины участвовавших: { $part } из { $total }.
step-effect-draft-deemed-adopted = Законопроект считается принятым без голосования.
step-effect-government-must-resign = Правительство заявляет Президенту об отставке.
step-effect-dissolution-possible = Президент может распустить Парламент.
step-effect-elections-within-two-months = Внеочередные выборы проводятся в течение двух месяцев.
step-effect-signature-suspended = Течение срока подписания приостанавливается до решения Конституционного Совета.
step-effect-not-again-this-session = Проект не может быть внесён вновь в течение той же сессии.
step-effect-objections-accepted = Возражения Президента считаются принятыми.
step-effect-objections-stand = Закон считается непринятым либо принятым в предложенной Президентом редакции; это видно из возражений.
step-effect-may-not-be-signed = Закон не может быть подписан и введён в действие.
step-effect-in-force-after-signature = Закон вступает в силу после подписания Президентом.
step-effect-initiators-lose-powers = Полномочия депутатов Мажилиса — инициаторов обвинения прекращаются.
step-effect-powers-pass-on = Полномочия Президента переходят на оставшийся срок к Председателю Сената, а если это невозможно — к тому, кого далее называет статья 48.
step-effect-results-suspended = Если обращение касается выборов или референдума, вступление в должность или регистрация приостанавливается.
step-effect-urgent-term-reading = Срок сокращается до десяти дней, как говорят казахский и русский тексты; в английском переводе сказано «на десять дней».
step-effect-resolution-final = Решение общеобязательно, окончательно и вступает в силу со дня принятия.
step-effect-resolution-void = Решение считается непринятым.
step-effect-must-release = Президент освобождает члена Правительства от должности.
step-effect-decree-permitted = Президент вправе издать указ, имеющий силу закона.
step-effect-decree-until-law = Указ действует до принятия Парламентом нового закона.
step-effect-deemed-signed = Закон считается подписанным: Президент в срок его не подписал и не вернул.
step-effect-must-sign = Президент подписывает закон в течение семи дней.
step-effect-new-program = Премьер-Министр в течение двух месяцев представляет новую программу.
step-effect-program-approved = Программа Правительства одобрена.
step-effect-signs-or-referendum = Президент подписывает закон или выносит его на референдум.
step-effect-akims-release-asked = Маслихат вправе поставить вопрос об освобождении акима перед Президентом или вышестоящим акимом.
step-effect-government-goes-on = Правительство продолжает исполнять свои обязанности.
step-effect-to-senate = Проект передаётся в Сенат, который рассматривает его не более шестидесяти дней.
step-effect-returned-to-majilis = Проект возвращается в Мажилис.
step-effect-amendments-to-majilis = Поправки направляются в Мажилис.
step-effect-conciliation = Разногласия между Палатами разрешаются путём согласительных процедур.
step-effect-to-president = Закон в течение десяти дней представляется Президенту на подпись.
step-effect-president-ratifies = Если договор ратифицирован, Президент подписывает ратификационную грамоту.
step-effect-president-appoints = Президент вправе произвести назначение.
step-effect-president-decides = Решает Президент; при отказе Палата вправе обратиться вновь по истечении шести месяцев.
step-effect-senate-investigates = Сенат организует расследование, а окончательное решение принимается в течение двух месяцев.
step-effect-to-joint-session = Результаты передаются на рассмотрение совместного заседания Палат.
step-effect-president-may-call = Президент вправе созвать внеочередное совместное заседание Палат.
step-effect-council-decides = Конституционный Совет выносит постановление в течение месяца.
step-effect-majilis-orders-election = Мажилис в течение месяца назначает выборы Президента.

word-met = выполнено
word-not-met = не выполнено
word-not-stated = не указано
word-never = не было
word-yes = да
word-no = нет
word-for = за
word-against = против
word-senate = Сенат
word-majilis = Мажилис
word-parliament = Парламент
word-constitutional-council = Конституционный Совет
word-maslikhat = маслихат
word-president = Президент
word-acting-president = лицо, принявшее полномочия Президента
word-deputies = депутаты
word-government = Правительство
word-prime-minister = Премьер-Министр
word-senate-chairperson = Председатель Сената
word-majilis-chairperson = Председатель Мажилиса
word-court = суд
word-procurator-general = Генеральный Прокурор
word-medical-commission = комиссия о неспособности осуществлять обязанности
word-supreme-court = Верховный Суд

word-stated-president-consents = согласие Президента
word-stated-president-refused = отказ Президента
word-stated-dissolution-considered = Президент рассматривает вопрос о досрочном прекращении полномочий Парламента
word-stated-government-draft-not-adopted = внесённый Правительством законопроект не принят
word-stated-senate-rejected = Сенат отклонил проект в целом
word-stated-majilis-approved-again = Мажилис вновь одобрил проект
word-stated-senate-amended = Сенат предложил изменения и дополнения
word-stated-majilis-approved = Мажилис одобрил проект
word-stated-rejected-twice = проект дважды отклонён в эту сессию
word-stated-program-rejected = программа Правительства один раз отклонена
word-stated-touches-unchangeable = изменяется унитарность, территориальная целостность или форма правления
word-stated-emergency = чрезвычайное или военное положение
word-stated-results-transferred = Сенат передал результаты расследования
word-stated-political-crisis = политический кризис из-за непреодолимых разногласий между Палатами или между Парламентом и другими ветвями власти как основание
word-stated-caught-at-the-scene = депутат задержан на месте преступления или совершил тяжкое, так что согласие не требуется
word-stated-lacks-state-language = кандидат не владеет свободно государственным языком
word-stated-ground-of-law = предусмотренное законом основание прекращения полномочий
word-stated-barred-by-council = договор рассматривает Конституционный Совет, или он признан не соответствующим Конституции
word-stated-beyond-the-call = внеочередная сессия созвана не ради этого вопроса

word-vote-quorate = кворум есть
word-vote-adopted = принято
word-vote-not-adopted = не принято
word-vote-no-quorum = нет кворума: решение не принималось
word-vote-inadmissible = не могло быть поставлено на голосование: нет необходимого условия
word-vote-unresolved = не решено: цифры или закон не дают ответа

word-motion-sitting = заседание
word-motion-resolution = постановление
word-motion-law = закон
word-motion-majilis-approval = одобрение законопроекта Мажилисом
word-motion-senate-approval = одобрение законопроекта Сенатом
word-motion-senate-rejection = отклонение законопроекта в целом Сенатом
word-motion-majilis-second-approval = повторное одобрение законопроекта Мажилисом
word-motion-senate-second-approval = одобрение законопроекта Сенатом при повторном обсуждении
word-motion-senate-second-rejection = отклонение законопроекта Сенатом при повторном обсуждении
word-motion-senate-amendments = изменения и дополнения Сената в законопроект
word-motion-majilis-agreement = согласие Мажилиса с изменениями и дополнениями
word-motion-majilis-objection = возражение Мажилиса против изменений и дополнений
word-motion-constitutional-law = конституционный закон
word-motion-constitution-amendment = изменения и дополнения в Конституцию
word-motion-referendum-initiative = инициатива о назначении республиканского референдума
word-motion-referendum-refusal-override = закон вопреки отказу Президента от референдума
word-motion-objections-override = преодоление возражений Президента по закону
word-motion-delegation = делегирование Президенту законодательных полномочий
word-motion-budget = утверждение республиканского бюджета
word-motion-prime-minister-consent = согласие на назначение Премьер-Министра
word-motion-national-bank-consent = согласие на назначение Председателя Национального Банка
word-motion-program-approval = одобрение программы Правительства
word-motion-program-rejection = отклонение программы Правительства
word-motion-program-second-rejection = повторное отклонение программы Правительства
word-motion-no-confidence = вотум недоверия Правительству
word-motion-confidence-on-draft = вопрос о недоверии в связи с законопроектом
word-motion-president-release = досрочное освобождение Президента по болезни
word-motion-treason-accusation = обвинение Президента в государственной измене
word-motion-investigation-results = результаты расследования
word-motion-president-discharge = отрешение Президента от должности
word-motion-minister-discharge = обращение об освобождении члена Правительства
word-motion-minister-discharge-again = повторное обращение об освобождении члена Правительства
word-motion-supreme-court-election = избрание или освобождение судей Верховного Суда
word-motion-senate-consent = согласие на назначение Генерального Прокурора или Председателя Комитета национальной безопасности
word-motion-election-commission = избрание или освобождение членов Центральной избирательной комиссии
word-motion-immunity-consent = согласие на арест депутата или привлечение его к ответственности
word-motion-chairperson-election = избрание Председателя Палаты
word-motion-chairperson-recall = отзыв Председателя Палаты
word-motion-extraordinary-session = созыв внеочередной совместной сессии
word-motion-council-appeal = обращение депутатов в Конституционный Совет
word-motion-council-decision = решение Конституционного Совета
word-motion-council-objections-override = преодоление Конституционным Советом возражений Президента
word-motion-akim-no-confidence = недоверие акиму
word-motion-president-term-reduction = сокращение срока полномочий Президента
word-motion-deputy-penalty = взыскание к депутату
word-motion-standing-committee = образование постоянного комитета
word-motion-war-and-peace = решение вопроса войны и мира
word-motion-armed-forces = использование Вооружённых Сил для выполнения международных обязательств
word-motion-treaty-ratification = ратификация или денонсация международного договора
word-motion-inviolability-consent = согласие на арест Генерального Прокурора или судьи Верховного Суда или привлечение их к ответственности
word-motion-maslikhat-termination = досрочное прекращение полномочий маслихата
word-motion-accounts-committee = назначение членов Счётного комитета
word-motion-mandate-termination = прекращение полномочий депутата

word-procedure-bill = прохождение законопроекта
word-procedure-urgency = срочный законопроект
word-procedure-amendment = изменения и дополнения в Конституцию
word-procedure-confidence = доверие Правительству
word-procedure-impeachment = отрешение Президента от должности
word-procedure-release = освобождение Президента по болезни
word-procedure-minister = освобождение члена Правительства
word-procedure-appeal = обращение в Конституционный Совет

word-state-prepared = ещё не внесён
word-state-in-majilis = в Мажилисе
word-state-in-senate = в Сенате
word-state-rejected-by-senate = отклонён Сенатом в целом
word-state-in-senate-again = в Сенате на повторном обсуждении
word-state-amended-by-senate = в Мажилисе с изменениями Сената
word-state-conciliation = согласительные процедуры
word-state-disagreement = согласие между Палатами не достигнуто
word-state-at-first-reading = до первого чтения
word-state-at-second-reading = после первого чтения
word-state-passed = принят Парламентом
word-state-with-president = на подписи у Президента
word-state-at-council = в Конституционном Совете
word-state-returned = возвращён с возражениями Президента
word-state-confirmed = подтверждён вопреки возражениям
word-state-law = подписан: закон Республики
word-state-deemed-signed = считается подписанным: закон Республики
word-state-not-adopted = не принят
word-state-twice-rejected = дважды отклонён
word-state-objections-accepted = возражения считаются принятыми
word-state-objections-stand = возражения не преодолены
word-state-unconstitutional = признан не соответствующим Конституции
word-state-not-submitted = не внесён
word-state-submitted = внесён
word-state-urgent = объявлен срочным
word-state-decree-permitted = допускается указ
word-state-decree-in-force = действует указ
word-state-considered = рассмотрен Парламентом
word-state-replaced = заменён новым законом
word-state-drafted = подготовлен
word-state-proposed-by-parliament = предложен Парламентом
word-state-proposed-by-government = предложен Правительством
word-state-presidents-initiative = инициатива Президента
word-state-before-readings = до первого чтения
word-state-read-once = после первого чтения
word-state-adopted-by-parliament = принят Парламентом
word-state-refused-to-parliament = предложение Парламента отклонено
word-state-refused = отклонён
word-state-adopted-over-refusal = принят вопреки отказу
word-state-referendum-called = назначен референдум
word-state-amended = изменения внесены
word-state-not-adopted-by-referendum = не принят на референдуме
word-state-referendum-not-valid = референдум не состоялся
word-state-no-prime-minister = Премьер-Министр не назначен
word-state-consent-refused-once = согласие не дано один раз
word-state-consent-refused-twice = согласие не дано дважды
word-state-appointed = Премьер-Министр назначен
word-state-program-presented = программа представлена
word-state-program-rejected = программа отклонена один раз
word-state-program-presented-again = программа представлена повторно
word-state-in-office = Правительство у власти
word-state-draft-not-adopted = законопроект Правительства не принят
word-state-draft-deemed-adopted = законопроект считается принятым
word-state-question-raised = поставлен вопрос о недоверии
word-state-no-confidence = выражен вотум недоверия
word-state-resignation-submitted = заявлено об отставке
word-state-resignation-offered = Правительство заявило об отставке по собственному желанию
word-state-resignation-declined = отставка отклонена
word-state-resigned = полномочия Правительства прекращены
word-state-dissolved = Парламент распущен
word-state-not-accused = обвинение не выдвинуто
word-state-accused = обвинение выдвинуто
word-state-results-transferred = результаты переданы на совместное заседание
word-state-discharged = отрешён от должности
word-state-rejected = обвинение отклонено
word-state-no-commission = комиссия не образована
word-state-commission-formed = комиссия образована
word-state-incapacity-found = установлена устойчивая неспособность
word-state-no-incapacity = устойчивая неспособность не установлена
word-state-procedures-confirmed = соблюдение процедур подтверждено
word-state-procedures-not-confirmed = соблюдение процедур не подтверждено
word-state-released = освобождён от должности
word-state-not-released = не освобождён
word-state-member-in-office = член Правительства в должности
word-state-appealed = Палата обратилась к Президенту
word-state-appeal-refused = Президент отклонил обращение
word-state-appealed-again = вопрос поставлен повторно
word-state-member-released = член Правительства освобождён
word-state-not-made = обращения нет
word-state-pending = на рассмотрении
word-state-pending-urgent = на срочном рассмотрении
word-state-resolved = решение вынесено
word-state-objected = Президент возразил
word-state-objections-overruled = возражения преодолены
word-state-considered-not-adopted = решение считается непринятым

word-event-submission = внесение законопроекта
word-event-majilis-approval = голосование Мажилиса об одобрении
word-event-senate-approval = голосование Сената об одобрении
word-event-senate-rejection = голосование Сената об отклонении в целом
word-event-senate-amendments = голосование Сената об изменениях и дополнениях
word-event-majilis-second-approval = голосование Мажилиса о повторном одобрении
word-event-majilis-agreement = голосование Мажилиса о согласии с изменениями
word-event-majilis-objection = голосование Мажилиса против изменений
word-event-conciliation-reached = согласие Палат
word-event-conciliation-failed = согласие Палат не достигнуто
word-event-constitutional-submission = внесение конституционного закона
word-event-reading = чтение
word-event-constitutional-vote = голосование по конституционному закону
word-event-presentation = представление Президенту на подпись
word-event-signature = подписание Президентом
word-event-objection = возражения Президента
word-event-council-appeal = обращение в Конституционный Совет
word-event-deputies-appeal = обращение депутатов в Конституционный Совет
word-event-compliance = признание соответствия Конституции
word-event-non-compliance = признание несоответствия Конституции
word-event-confirmation = голосование о преодолении возражений
word-event-draft-submission = внесение проекта
word-event-declaration = объявление срочным
word-event-consideration = рассмотрение Парламентом
word-event-decree = указ, имеющий силу закона
word-event-new-law = новый закон Парламента
word-event-parliaments-proposal = голосование о предложении Парламента
word-event-governments-proposal = предложение Правительства
word-event-presidents-initiative = инициатива Президента
word-event-referendum-decision = решение о референдуме
word-event-transfer = передача на рассмотрение Парламента
word-event-refusal = отказ Президента
word-event-amendment-vote = голосование по изменениям и дополнениям
word-event-override-vote = голосование вопреки отказу
word-event-referendum = референдум
word-event-consent-vote = голосование о согласии
word-event-program-report = доклад о программе
word-event-approval-vote = голосование об одобрении программы
word-event-rejection-vote = голосование об отклонении программы
word-event-no-confidence-vote = голосование о недоверии
word-event-draft-fails = законопроект Правительства не принимается
word-event-question = Премьер-Министр ставит вопрос о недоверии
word-event-question-vote = голосование по вопросу Премьер-Министра
word-event-resignation = заявление Правительства об отставке
word-event-acceptance = принятие отставки
word-event-decline = отклонение отставки
word-event-government-release = освобождение Правительства Президентом
word-event-president-takes-office = вступление в должность вновь избранного Президента
word-event-dissolution = роспуск Парламента
word-event-accusation-vote = голосование об обвинении
word-event-results-vote = голосование о результатах расследования
word-event-discharge-vote = голосование об отрешении от должности
word-event-commission-formation = образование комиссии
word-event-incapacity-conclusion = заключение об устойчивой неспособности
word-event-capacity-conclusion = заключение об отсутствии устойчивой неспособности
word-event-council-confirmation = заключение Конституционного Совета о соблюдении процедур
word-event-council-denial = заключение Конституционного Совета о несоблюдении процедур
word-event-release-vote = голосование об освобождении
word-event-appeal-vote = голосование об обращении
word-event-appeal-refusal = отказ Президента
word-event-second-appeal-vote = голосование о повторном обращении
word-event-member-release = освобождение члена Правительства
word-event-appeal = обращение
word-event-courts-appeal = обращение суда
word-event-urgency-demand = требование Президента о срочности
word-event-resolution-vote = голосование Совета по решению
word-event-overrule-vote = голосование Совета о преодолении возражений

finding-roll-repeats-deputy = В списке ({ $body }) { $deputy } стоит не один раз; считается одним депутатом.
    .heading = Повтор в списке депутатов
    .help = Исправьте список.
finding-deputy-in-both-chambers = { $deputy } есть в списках обеих Палат ({ $body }); голос не учтён ни в одной.
    .heading = Член обеих Палат
    .help = Исправьте списки: депутат состоит в одной палате.
finding-deputy-not-on-roll = { $deputy } нет в списке ({ $body }); голос не учтён.{ $near-any ->
        [yes] {" "}Ближайшее имя в нём: { $nearest }.
       *[no] {""}
    }
    .heading = Нет в списке депутатов
    .help = Исправьте имя или внесите депутата в список.
finding-vote-by-proxy = { $cast_by } голосует за депутата { $deputy } ({ $body }); депутаты голосуют лично, голос не учтён.
    .heading = Голосование за другого
    .help = Исправить нельзя: по Конституции депутаты голосуют лично.
finding-deputy-repeated = { $deputy } ({ $body }) стоит повторно с тем же голосом; учтён один раз.
    .heading = Депутат указан повторно
    .help = Удалите вторую строку.
finding-deputy-votes-differ = { $deputy } ({ $body }) указан с разными голосами; ни один не учтён.
    .heading = Разные голоса одного депутата
    .help = Выясните, какой голос подан, и удалите другую строку.
finding-deputy-without-vote = { $deputies } ({ $body }) — без своего голоса; это считается отсутствием.
    .heading = Депутаты без голоса
    .help = Добавьте недостающие голоса, если они поданы.
finding-vote-unreadable = Голос { $deputy } ({ $body }) не распознан; он не учтён.
    .heading = Голос не распознан
    .help = Запишите: за, против, воздержался или отсутствовал.
finding-votes-do-not-add-up = { $body }: голосов больше, чем присутствующих, или присутствующих больше общего числа.
    .heading = Голоса не сходятся
    .help = Сверьте числа с протоколом заседания.
finding-deputy-missing = В строке не указан депутат.
    .heading = Строка без депутата
    .help = Впишите имя депутата.
finding-chamber-unknown = Нет Палаты или органа { $chamber }.
    .heading = Неизвестная Палата
    .help = Запишите senate, majilis или другой орган из docs/reference/vote-toml.md.
finding-votes-added-up = Строка подводит итог голосам над ней; голоса в ней нет.
    .heading = Итоговая строка
    .help = Ничего делать не нужно.
