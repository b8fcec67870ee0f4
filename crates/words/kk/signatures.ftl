# Нәтижеге кім қол қойды, ал оның бетінде — кім қол қоюға тиіс.

commission-must-sign = Мүше саны: { $members }. Осы жазбаға олардың кемінде { $must } мүшесі қол қоюға тиіс. Қол қойғаны: { $signed }.
commission-compare = Нәтижеге кез келген адам кілт жаза алады. Олардың таңбаларын комиссия дауыс беруге дейін жариялағандармен салыстырыңыз немесе saylau verify бағдарламасына тапсырыңыз: кілттерді --commission арқылы беріңіз.
commission-majority = Комиссия шешімі оның мүшелері жалпы санының көпшілік даусымен қабылданады [Сайлау туралы заң, 20-бап].
column-role = Лауазымы
commission-no-key = жоқ, қол қоя алмайды

role-chairperson = төраға
role-deputy = төрағаның орынбасары
role-secretary = хатшы
role-member = комиссия мүшесі

signatures-of = Қолтаңбалар, { $commission }
signatures-claimed = Қол қойған мүше { $signed }, барлығы { $members }; қажеті: { $must }. Бұл кілттер нәтиженің өзінен алынған, ал оған кілтті кез келген адам жаза алады: таңбаларды комиссия жариялағандармен салыстырыңыз немесе оның кілттерін --commission арқылы беріңіз.
signatures-enough = Сіз атаған комиссияның қол қойған мүшесі { $signed }, барлығы { $members }; қажеті: { $must }. Жеткілікті.
signatures-short = Сіз атаған комиссияның қол қойған мүшесі { $signed }, барлығы { $members }; қажеті: { $must }. ЖЕТКІЛІКСІЗ.
signatures-no-commission = Жазбада комиссия аталмаған: ешбір қолтаңба есепке алынбайды.
signatures-signed = қол қойды
signatures-not-signed = қол қойған жоқ
signatures-without-key = қол қойған жоқ, кілті де жоқ
signatures-foreign = кілт комиссия мүшесінікі емес, { $key }: есепке алынбайды
signatures-repeated = сол мүшенің тағы бір қолтаңбасы ({ $name }): есепке алынбайды
signatures-dissent = ерекше пікір, { $name }
signatures-foreign-dissent = пікірге комиссия мүшесінікі емес кілтпен қол қойылған, { $key }: есепке алынбайды
signatures-wrong = ЕСЕПКЕ АЛЫНБАЙДЫ: болуы керек { $expected }, тұрғаны { $found }
signatures-written = Қол қойылды: { $name }, { $role }:
signatures-dissent-written = Ерекше пікірге қол қойылды: { $name }, { $role }:
signatures-to-sign = Қол қойылатыны:
signatures-aloud = дауыстап оқу үшін:
signatures-ask = Қол қоясыз ба? «иә» деп жазыңыз:
