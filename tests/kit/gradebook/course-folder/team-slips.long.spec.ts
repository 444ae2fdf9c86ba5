/** A likely slip in a typed file of teams is listed with its line, and changes no team. */
import {expect} from 'chai';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {fullStatusLines} from '../trials/status-text';
import {printedBy, SAYING_YES, TrialCourse} from '../trials/trial-course';

const PAIR = 'id,team\ns100,Otters\ns101,Otters\n';

describe('a slip in a file of teams', () => {
  let course: TrialCourse;
  beforeEach(() => {
    course = new TrialCourse({teams: {'1-3': 'pairs.csv'}});
  });
  afterEach(() => course.remove());

  const listSlips = (): string =>
    fullStatusLines(course.open()).filter(line => line.includes('pairs.csv')).join('\n');

  /** Only s100 and s102 hand in. */
  function gradeWith(teams: string): Promise<string> {
    course.write('course/pairs.csv', teams);
    course.handIn('lab/s100', 8);
    course.handIn('lab/s102', 7);
    return course.grade(1, 'lab', SAYING_YES);
  }

  const slips = [
    [`${PAIR}s102,No Team\ns103,no team\n`, 'pairs.csv:4: "No Team" is one team'],
    [`${PAIR}s102,solo\ns103,solo\n`, 'pairs.csv:4: "solo" is one team'],
    [`${PAIR}s102,Lynx,s103\n`, 'pairs.csv:4: it has more cells than the header'],
    ['id,team,\ns100,a,\ns101,a,\ns102,b,s103\n', ':4: it has more cells than the header'],
    [`${PAIR}s102,Lynx\ns103,Lnyx\n`, 'pairs.csv:5: "Lnyx" has only one member'],
    [`${PAIR}s102,Lynx\ns103,\n`, 'pairs.csv:4: "Lynx" has only one member'],
    ['id,partner,team\ns100,s101,a\ns102,s103,b\n', 'pairs.csv:2: no team has two members'],
  ] as const;
  for (const [teams, text] of slips) {
    it(`withholds "Upload" until it is confirmed: ${text}`, async () => {
      expect(await gradeWith(teams)).not.to.include('Upload ');
      expect(listSlips().replace(', labs 1, 2, 3', '')).to.include(text);
      const codes = listSlips().match(/(?<=\[)[0-9a-f]{6}(?=\])/g) ?? [];
      expect(codes).to.have.length(1);
      await printedBy(() => confirmItems(course.open(), codes));
      expect(listSlips()).to.equal('');
    });
  }

  const harmless = {
    'a team of one that has handed in': `${PAIR}s102,Lynx\n`,
    'a single student who is called solo': `${PAIR}s103,solo\n`,
    'empty cells beyond the header': `${PAIR}s102,Lynx,,\ns103,Lynx,\n`,
  };
  for (const [what, teams] of Object.entries(harmless)) {
    it(`is not seen in ${what}`, async () => {
      expect(await gradeWith(teams)).to.include('Upload ');
      expect(listSlips()).to.equal('');
    });
  }

  it('stays confirmed when its team is renamed and its line moves', async () => {
    await gradeWith(`${PAIR}s103,Lynx\ns104,Ibis\n`);
    const [code] = listSlips().match(/(?<=\[)[0-9a-f]{6}(?=\])/g)!;
    await printedBy(() => confirmItems(course.open(), [code]));
    course.write('course/pairs.csv', `${PAIR}s104,Ibis\ns103,Foxes\n`);
    expect(listSlips()).to.include('"Ibis"').and.not.include('"Foxes"');
  });

  it('shows in the sizes on the first line of the status', () => {
    course.write('course/pairs.csv', `${PAIR}s102,rest\ns103,rest\ns104,rest\n`);
    expect(fullStatusLines(course.open())[0])
      .to.equal('course: 5 students; labs 1-3: 1 team of 2, 1 team of 3');
  });
});
