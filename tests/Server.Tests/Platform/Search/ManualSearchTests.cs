using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Platform.Search;

/// <summary>
/// Scores the search of the manual on <c>manual-questions.tsv</c>. The questions and their sections are model-labelled.
/// Do not copy them into the manual's examples.
/// </summary>
public sealed class ManualSearchTests(ITestOutputHelper output)
{
    private const int MinFirstHits = 59;
    private const int MinHitsAmongThree = 74;

    private static readonly List<(string Text, string[] Links)> Questions =
    [
        .. from row in EmbeddedText.ReadTable(typeof(ManualSearchTests), "manual-questions.tsv")
        select (row[0], Array.ConvertAll(row[1].Split(' '), GetLink)),
    ];

    [Fact]
    public void Every_expected_section_is_indexed()
    {
        var entries = CapabilitySource.Read(ProductCatalogue.Instance, ManualReader.ReadAll());

        Assert.Empty(Questions.SelectMany(question => question.Links).Except(entries.Select(entry => entry.Id)));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Questions_that_are_not_examples_find_their_section()
    {
        using var rig = new IndexRig(TestEncoderModel.Folder);
        await rig.Index.PrepareAsync(TestContext.Current.CancellationToken);
        var ranks = new List<int>();
        foreach (var (text, links) in Questions)
        {
            var matches = rig.Index.Suggest(text, entry => entry.Kind is CapabilityKind.Manual, 3);
            var found = matches.Where(match => match.IsRelevant).Select(match => match.Capability.Id).ToList();
            ranks.Add(found.FindIndex(links.Contains));
            if (ranks[^1] != 0)
            {
                output.WriteLine($"{ranks[^1]} {text}: {string.Join(' ', found)}");
            }
        }

        var first = ranks.Count(rank => rank == 0);
        var amongThree = ranks.Count(rank => rank >= 0);
        output.WriteLine($"Of {Questions.Count}: first {first}, among three {amongThree}.");
        Assert.InRange(first, MinFirstHits, Questions.Count);
        Assert.InRange(amongThree, MinHitsAmongThree, Questions.Count);
    }

    private static string GetLink(string section) =>
        "/manual/" + section.Replace(".md", "", StringComparison.Ordinal).Replace("/", "--", StringComparison.Ordinal);
}
