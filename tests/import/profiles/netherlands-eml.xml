<?xml version="1.0" encoding="UTF-8"?>
<EML xmlns="urn:oasis:names:tc:evs:schema:eml" Id="510b" SchemaVersion="5">
  <Count><EventIdentifier/><Election>
    <Contests><Contest><ContestIdentifier Id="geen"/>
      <ReportingUnitVotes>
        <ReportingUnitIdentifier Id="0000::SB1">Stembureau 1</ReportingUnitIdentifier>
        <Selection><AffiliationIdentifier Id="1"><RegisteredName>Lijst Els</RegisteredName></AffiliationIdentifier><ValidVotes>319</ValidVotes></Selection>
        <Selection><Candidate><CandidateIdentifier Id="1"/></Candidate><ValidVotes>319</ValidVotes></Selection>
        <Selection><AffiliationIdentifier Id="2"><RegisteredName>Lijst Berk</RegisteredName></AffiliationIdentifier><ValidVotes>131</ValidVotes></Selection>
        <Selection><Candidate><CandidateIdentifier Id="1"/></Candidate><ValidVotes>131</ValidVotes></Selection>
        <Cast>800</Cast>
        <TotalCounted>450</TotalCounted>
        <RejectedVotes ReasonCode="ongeldig">2</RejectedVotes><RejectedVotes ReasonCode="blanco">4</RejectedVotes>
      </ReportingUnitVotes>
      <ReportingUnitVotes>
        <ReportingUnitIdentifier Id="0000::SB2">Stembureau 2</ReportingUnitIdentifier>
        <Selection><AffiliationIdentifier Id="1"><RegisteredName>Lijst Els</RegisteredName></AffiliationIdentifier><ValidVotes>15</ValidVotes></Selection>
        <Selection><Candidate><CandidateIdentifier Id="1"/></Candidate><ValidVotes>15</ValidVotes></Selection>
        <Selection><AffiliationIdentifier Id="2"><RegisteredName>Lijst Berk</RegisteredName></AffiliationIdentifier><ValidVotes>239</ValidVotes></Selection>
        <Selection><Candidate><CandidateIdentifier Id="1"/></Candidate><ValidVotes>239</ValidVotes></Selection>
        <Cast>800</Cast>
        <TotalCounted>254</TotalCounted>
        <RejectedVotes ReasonCode="ongeldig">1</RejectedVotes><RejectedVotes ReasonCode="blanco">0</RejectedVotes>
      </ReportingUnitVotes>
      <ReportingUnitVotes>
        <ReportingUnitIdentifier Id="0000::SB3">Stembureau 3</ReportingUnitIdentifier>
        <Selection><AffiliationIdentifier Id="1"><RegisteredName>Lijst Els</RegisteredName></AffiliationIdentifier><ValidVotes>81</ValidVotes></Selection>
        <Selection><Candidate><CandidateIdentifier Id="1"/></Candidate><ValidVotes>81</ValidVotes></Selection>
        <Selection><AffiliationIdentifier Id="2"><RegisteredName>Lijst Berk</RegisteredName></AffiliationIdentifier><ValidVotes>58</ValidVotes></Selection>
        <Selection><Candidate><CandidateIdentifier Id="1"/></Candidate><ValidVotes>58</ValidVotes></Selection>
        <Cast>800</Cast>
        <TotalCounted>139</TotalCounted>
        <RejectedVotes ReasonCode="ongeldig">2</RejectedVotes><RejectedVotes ReasonCode="blanco">3</RejectedVotes>
      </ReportingUnitVotes>
    </Contest></Contests>
  </Election></Count>
</EML>
