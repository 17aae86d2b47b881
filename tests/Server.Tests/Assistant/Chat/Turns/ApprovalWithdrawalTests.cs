using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ApprovalWithdrawalTests
{
    private static readonly ShownPlan Migration = new()
    {
        Tool = "migrate_guest",
        Arguments = """{"guest":101,"target":"pve2","selector":{"names":["mail"]}}""",
        Tier = Tier.Red,
        RaisedBecause = null,
        Summary = "A summary that mentions nas.",
        Subject = new("old", 107),
        Changes = [],
        Targets = [new("", Effect.Changes, []) { Target = new("lab", Kind.Guest, "101", "db.lan", "pve10") }],
        WarningDetails = [],
        Duration = null,
        Undo = null,
        UntrustedSources = [],
        ModelSays = null,
    };

    [Theory]
    [InlineData("db.lan", true)]
    [InlineData("pve10", true)]
    [InlineData("pve2", true)]
    [InlineData("mail", true)]
    [InlineData("old", true)]
    [InlineData("db", false)]
    [InlineData("pve1", false)]
    [InlineData("nas", false)]
    public void A_name_matches_a_target_or_an_argument_and_not_the_summary(string name, bool expected) =>
        Assert.Equal(expected, ChatApprovalService.ConcernsAny(Migration, [name]));

    [Theory]
    [InlineData("""{"guest":104}""", "jellyfin", true)]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104}}""", "jellyfin", true)]
    [InlineData("""{"guest":104,"target":"pve2"}""", "pve2", true)]
    [InlineData("""{"guest":104}""", "nas", false)]
    public void A_name_matches_a_step_by_its_arguments(string arguments, string name, bool expected) =>
        Assert.Equal(expected, new CallDescriber(Lab.Clusters).ListNames(JsonElement.Parse(arguments)).Contains(name));
}
