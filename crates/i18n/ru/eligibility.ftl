# Кто может быть избран и почему. Ключи и значения заданы в saylau_tally::law::eligibility.

eligibility-heading-president = Выборы Президента, { $date }
eligibility-heading-senate = Выборы депутатов Сената, { $date }
eligibility-heading-majilis = Выборы депутатов Мажилиса, { $date }
eligibility-heading-maslikhat = Выборы депутатов маслихата, { $date }
eligibility-heading-voter = Избиратели, { $date }
eligibility-heading-judge = Судьи на { $date }
eligible-eligible = может быть избран
eligible-not-eligible = не может быть избран
eligible-cannot-be-established = установить нельзя
eligible-wording-not-held = редакции, действовавшей в этот день, в программе нет
eligible-summary = Из { $all } { $all-plural ->
        [one] человека
       *[other] человек
    } { $eligible } { $eligible-plural ->
        [one] может быть избран
       *[other] могут быть избраны
    }, { $not } не { $not-plural ->
        [one] может
       *[other] могут
    }; для { $unknown } это установить нельзя.
voter-eligible = может голосовать
voter-not-eligible = не может голосовать
voter-cannot-be-established = установить нельзя
voter-wording-not-held = редакции, действовавшей в этот день, в программе нет
voter-summary = Из { $all } { $all-plural ->
        [one] человека
       *[other] человек
    } { $eligible } { $eligible-plural ->
        [one] может
       *[other] могут
    } голосовать, { $not } не { $not-plural ->
        [one] может
       *[other] могут
    }; для { $unknown } это установить нельзя.

step-requirement-met = Требование выполнено: { $requirement }.
step-requirement-not-met = Требование не выполнено: { $requirement }.
step-requirement-unknown = Установить нельзя: { $requirement }. Не хватает полей: { $fields }.
step-age-reached = Требуется возраст не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    }. Отсчёт идёт с { $since }, срок исполняется { $complete }; проверяется на { $on }. Исполнилось.
step-age-not-reached = Требуется возраст не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    }. Отсчёт идёт с { $since }, срок исполняется { $complete }; проверяется на { $on }. Не исполнилось.
step-citizenship-reached = Требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    } в гражданстве. Отсчёт идёт с { $since }, срок исполняется { $complete }; день выборов — { $on }. Исполнилось.
step-citizenship-not-reached = Требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    } в гражданстве. Отсчёт идёт с { $since }, срок исполняется { $complete }; день выборов — { $on }. Не исполнилось.
step-residence-reached = Требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    } проживания в Казахстане. Отсчёт идёт с { $since }, срок исполняется { $complete }; день выборов — { $on }. Исполнилось.
step-residence-not-reached = Требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    } проживания в Казахстане. Отсчёт идёт с { $since }, срок исполняется { $complete }; день выборов — { $on }. Не исполнилось.
step-region-reached = Требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    } постоянного проживания в регионе. Отсчёт идёт с { $since }, срок исполняется { $complete }; день выборов — { $on }. Исполнилось.
step-region-not-reached = Требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    } постоянного проживания в регионе. Отсчёт идёт с { $since }, срок исполняется { $complete }; день выборов — { $on }. Не исполнилось.
step-region-differs = Регион проживания: { $region }; регион избрания: { $stands_in }. Они различаются.
step-lived-years-enough = В Казахстане { $lived-plural ->
        [one] прожит
       *[other] прожито
    } { $lived } { $lived-plural ->
        [one] год
        [few] года
       *[many] лет
    }; требуется не менее { $years }. Достаточно.
step-lived-years-too-few = В Казахстане { $lived-plural ->
        [one] прожит
       *[other] прожито
    } { $lived } { $lived-plural ->
        [one] год
        [few] года
       *[many] лет
    }; требуется не менее { $years }. Недостаточно.
step-terms-below-limit = У кандидата { $terms } { $terms-plural ->
        [one] избрание
        [few] избрания
       *[many] избраний
    } подряд; более { $limit } { $limit-plural ->
        [one] раза
       *[other] раз
    } подряд нельзя. Допускается.
step-terms-at-limit = У кандидата { $terms } { $terms-plural ->
        [one] избрание
        [few] избрания
       *[many] избраний
    } подряд; более { $limit } { $limit-plural ->
        [one] раза
       *[other] раз
    } подряд нельзя. Не допускается.
step-service-enough = Стаж работы — { $served_years } { $served_years-plural ->
        [one] год
        [few] года
       *[many] лет
    } и { $served_months } { $served_months-plural ->
        [one] месяц
        [few] месяца
       *[many] месяцев
    }; требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    }. Достаточно.
step-service-too-short = Стаж работы — { $served_years } { $served_years-plural ->
        [one] год
        [few] года
       *[many] лет
    } и { $served_months } { $served_months-plural ->
        [one] месяц
        [few] месяца
       *[many] месяцев
    }; требуется не менее { $years } { $years-plural ->
        [one] года
       *[other] лет
    }. Недостаточно.

step-birthday-on-the-day = Требуемый возраст, { $years } { $years-plural ->
        [one] год
        [few] года
       *[many] лет
    }, исполняется в самый день выборов; дата рождения — { $birth }. День рождения засчитывается целиком.
step-leap-day-birthday = Родившемуся 29 февраля { $years } { $years-plural ->
        [one] год
        [few] года
       *[many] лет
    } в этом году исполняется 28 февраля; дата рождения — { $birth }.
step-offices-not-known = Занимаемые должности неизвестны: их совместимость с мандатом не проверена.
step-corruption-not-known = Неизвестно, признал ли суд лицо виновным в коррупции: этот запрет не проверен.
step-other-citizenship = Есть и гражданство другого государства. Оно не признаётся: для закона Республики это только её гражданин. Утрачено ли из-за него гражданство Республики, говорит закон о гражданстве.
step-office-to-give-up = В случае избрания придётся оставить: { $office }.
step-party-membership-barred = Не должен состоять в политической партии: { $office }.

word-requirement-citizen = гражданство Республики
word-requirement-not-incapable = не признан судом недееспособным
word-requirement-not-confined = не содержится в местах лишения свободы по приговору суда
word-requirement-no-conviction = нет непогашенной или неснятой судимости
word-requirement-no-corruption = не признан судом виновным в коррупции
word-requirement-public-service = стаж государственной службы
word-requirement-no-earlier-term = ещё не избирался на единственный срок
word-requirement-resident-for = срок проживания в Казахстане перед выборами
word-requirement-citizen-by-birth = гражданин Республики по рождению
word-requirement-citizen-for = срок пребывания в гражданстве
word-requirement-age = возраст
word-requirement-state-language = свободное владение государственным языком
word-requirement-lived-in-kazakhstan = срок проживания в Казахстане
word-requirement-fewer-terms-in-row = не более двух избраний подряд
word-requirement-higher-education = высшее образование
word-requirement-service = стаж работы
word-requirement-judge-examination = квалификационный экзамен
word-requirement-law-practice = стаж работы по юридической профессии
word-requirement-law-degree = высшее юридическое образование
word-requirement-resident-of-region = срок постоянного проживания в регионе

word-office-president = Президент Республики
word-office-senator = депутат Сената
word-office-majilis-deputy = депутат Мажилиса
word-office-maslikhat-deputy = депутат другого маслихата
word-office-government-member = член Правительства
word-office-council-member = Председатель или член Конституционного Совета
word-office-judge = судья
word-office-military = военнослужащий
word-office-national-security = работник органов национальной безопасности
word-office-law-enforcement = работник правоохранительных органов
word-office-paid-office = иная оплачиваемая должность
word-office-teaching-or-creative = оплачиваемая преподавательская, научная или иная творческая деятельность
word-office-entrepreneur = предпринимательская деятельность
word-office-company-board = руководящий орган или наблюдательный совет коммерческой организации
word-office-party-member = членство в политической партии
