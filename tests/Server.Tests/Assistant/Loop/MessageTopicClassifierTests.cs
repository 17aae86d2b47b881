using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Tests.Assistant.Intents;

namespace Jarvis.Server.Tests.Assistant.Loop;

public sealed class MessageTopicClassifierTests(ITestOutputHelper output)
{
    private static readonly IReadOnlyList<RoutableProvider> All =
    [
        new("Claude", true, false),
        new("Qwen", true, true),
        new("Talker", false, true),
    ];

    [Fact]
    public void At_least_95_percent_of_messages_are_routed_correctly()
    {
        var rows = LoadRows();
        var wrong = (
            from row in rows
            let route = Lab.Route(row[0], row.Length > 2 && row[2] == "tools", null, All)
            where (row[1] == "cluster") != route.IsAboutCluster
            select $"{row[0]}: wanted {row[1]}; {string.Join(' ', route.Reasons)}"
        ).ToList();
        output.WriteLine(
            $"{rows.Count - wrong.Count} of {rows.Count} routed right, {100.0 * (rows.Count - wrong.Count) / rows.Count:0.0} %\n{string.Join('\n', wrong)}"
        );

        Assert.True(rows.Count >= 240);
        Assert.True(wrong.Count <= rows.Count / 20, string.Join('\n', wrong));
    }

    [Fact]
    public void A_cluster_message_never_goes_to_a_model_without_tools() =>
        Assert.All(LoadRows().Where(r => r[1] == "cluster"), row =>
        {
            var routingDecision = Lab.Route(row[0], row.Length > 2, null, All);
            if (routingDecision.IsAboutCluster)
            {
                Assert.DoesNotContain("Talker", routingDecision.Preference);
            }
        });

    [Fact]
    public void An_action_request_never_goes_to_a_model_without_tools()
    {
        var misrouted = LoadRows("wishes.tsv")
            .Where(r => r[1] == "request" && Lab.Route(r[0], false, null, All).Preference.Contains("Talker"))
            .Select(r => r[0])
            .ToList();

        Assert.True(misrouted.Count == 0, string.Join('\n', misrouted));
    }

    [Fact]
    public void A_recognized_action_never_goes_to_a_model_without_tools() =>
        Assert.All(
            LoadRows("builtin.tsv")
                .Where(r => r[1].StartsWith('~') && r[1].Contains("\"guest\"", StringComparison.Ordinal))
                .Select(r => r[0])
                .Append("you'd better restart plex"),
            message => Assert.DoesNotContain("Talker", Lab.Route(message, false, null, All).Preference)
        );

    [Fact]
    public void Small_talk_goes_to_a_free_model_first_unless_the_user_selects_one()
    {
        Assert.Equal("Qwen", Lab.Route("tell me a joke", false, null, All).Preference[0]);
        Assert.Equal("Claude", Lab.Route("why is nas slow?", false, null, All).Preference[0]);
        Assert.Equal(["Claude", "Qwen", "Talker"], Lab.Route("tell me a joke", false, "Claude", All).Preference);
    }

    private static List<string[]> LoadRows(string file = "routes.tsv")
    {
        using var stream = typeof(MessageTopicClassifierTests).Assembly.GetManifestResourceStream(file)!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.TrimEnd('\t').Split('\t')),
        ];
    }
}
