using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class JournalFilterTests
{
    private const int MaxLines = 100;

    [Fact]
    public void A_rare_line_and_both_ends_of_a_flood_are_kept_in_order()
    {
        var rare = Line("kernel: nvme nvme0: controller is down");
        List<string> flood = [.. Enumerable.Range(0, 5_000).Select(n => Line($"kernel: audit({n}): denied pid={n}"))];

        var result = JournalFilter.Reduce([.. flood[..2_000], rare, .. flood[2_000..]], MaxLines, null);

        Assert.InRange(result.Lines.Count, 3, MaxLines);
        Assert.Equal([flood[0], flood[^1]], [result.Lines[0], result.Lines[^1]]);
        Assert.Contains(rare, result.Lines);
        Assert.False(result.LacksStart);
    }

    [Fact]
    public void A_line_about_the_guest_survives_a_flood_of_the_same_message_about_another()
    {
        var own = Line("kernel: oom-kill:task_memcg=/lxc/210/ns,task=java");
        var others = Enumerable.Repeat(Line("kernel: oom-kill:task_memcg=/lxc/2100/ns,task=java"), 1_000).ToList();

        Assert.Contains(own, JournalFilter.Reduce([.. others, own, .. others], MaxLines, 210).Lines);
    }

    [Theory]
    [InlineData("crawler[9]", false)]
    [InlineData("kernel", true)]
    public void Lines_that_all_differ_are_cut_off_only_if_they_are_from_the_system(string program, bool lacksStart)
    {
        var first = Line("kernel: thermal zone is hot");
        var words = Enumerable.Range(1, 150).Select(n => Line($"{program}: {new string('x', n)}"));

        var result = JournalFilter.Reduce([first, .. words], MaxLines, null);

        Assert.Equal((lacksStart, !lacksStart), (result.LacksStart, result.Lines.Contains(first)));
    }

    private static string Line(string text) => $"Mar 14 03:00:00 pve1 {text}";
}
