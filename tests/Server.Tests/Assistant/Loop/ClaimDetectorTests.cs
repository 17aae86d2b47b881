using System.Text.Json;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Tests.Assistant.Intents;

namespace Jarvis.Server.Tests.Assistant.Loop;

/// <summary>Tests claim detection against a list of sentences, and verification against receipts.</summary>
public sealed class ClaimDetectorTests(ITestOutputHelper output)
{
    private static readonly Dictionary<string, string> Tools = new(StringComparer.Ordinal)
    {
        ["restart"] = "restart_container",
        ["start"] = "start_container",
        ["stop"] = "stop_container",
        ["migrate"] = "migrate_guest",
        ["snapshot"] = "create_snapshot",
        ["backup"] = "backup_guest",
        ["clone"] = "clone_guest",
        ["rollback"] = "rollback_snapshot",
        ["delete"] = "delete_snapshot",
        ["update"] = "update_guest",
    };

    [Fact]
    public void Claims_are_distinguished_from_offers_plans_refusals_and_reports_about_others()
    {
        var rows = LoadRows().ToList();
        var wrong = rows.Where(r => (r.Deed == "-") == ClaimDetector.FindClaims(r.Sentence).Any())
            .Select(r => $"{r.Deed}: {r.Sentence}")
            .ToList();

        output.WriteLine($"{rows.Count} sentences, {rows.Count(r => r.Deed != "-")} of them claims.");
        Assert.True(rows.Count >= 60);
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    public void A_claim_is_verified_only_by_the_same_action_on_the_same_guest()
    {
        foreach (var (sentence, action) in LoadRows().Where(r => r.Deed != "-"))
        {
            var claim = Assert.Single(ClaimDetector.FindClaims(sentence));
            Assert.True(
                IsVerified(claim, (Tools[action], """{"guest":"plex","target_node":"pve1"}""")),
                $"not verified by its own receipt: {sentence}"
            );
            Assert.True(IsVerified(claim, ("execute_command", """{"guest":103}""")), sentence);
            Assert.False(
                IsVerified(claim, (action is "update" ? "create_snapshot" : "update_guest", """{"guest":"plex"}""")),
                $"verified by a different action: {sentence}"
            );
            if (sentence.Contains("plex", StringComparison.OrdinalIgnoreCase))
            {
                Assert.False(
                    IsVerified(claim, (Tools[action], """{"guest":"nas"}""")),
                    $"verified by a different guest: {sentence}"
                );
            }
        }
    }

    [Fact]
    public void Every_action_verb_is_detected()
    {
        string[] actions =
        [
            "started a backup of nas",
            "begun the migration of nas",
            "initiated a restart of nas",
            "triggered a snapshot of nas",
            "kicked off the update of nas",
            .. "restarted,rebooted,power-cycled,started,booted,powered on,turned on,switched on,resumed,unpaused,stopped,shut down,powered off,turned off,halted,suspended,paused,migrated,moved,evacuated,emptied,cloned,copied"
                .Split(',')
                .Select(d => $"{d} nas"),
            .. "snapshotted,backed up,rolled back,reverted,restored,created,deleted,removed,destroyed,wiped,erased,resized,enlarged,extended,increased,raised,lowered,changed,updated,upgraded,set,enabled,disabled,renamed,installed,unlocked,locked"
                .Split(',')
                .Select(d => $"{d} nas"),
            .. "executed,ran,applied,cancelled,acknowledged,silenced,fixed".Split(',').Select(d => $"{d} it"),
            "taken a snapshot of nas",
            "took a backup of nas",
            "made a snapshot of nas",
        ];

        Assert.All(actions, d => Assert.NotEmpty(ClaimDetector.FindClaims($"I {d}.")));
    }

    [Fact]
    public void A_claim_is_found_after_a_very_long_sentence()
    {
        var text = string.Concat(Enumerable.Repeat("shut the restarted successfully not ", 20_000));

        Assert.Contains(
            "I stopped nas.",
            ClaimDetector.FindClaims($"{text}. I stopped nas.").Select(claim => claim.Sentence)
        );
    }

    [Theory]
    [InlineData("I started web. I stopped nas.", "I stopped nas.")]
    [InlineData("I started web and stopped nas.", "I started web and stopped nas.")]
    [InlineData("I started web and nas.", "I started web and nas.")]
    [InlineData("I started web. Nas is stopped.", null)]
    public void Every_claim_needs_its_own_receipt(string answer, string? unverified) =>
        Assert.Equal(
            unverified,
            ClaimDetector
                .FindClaims(answer)
                .FirstOrDefault(c => !IsVerified(c, ("start_vm", """{"guest":"web"}""")))
                ?.Sentence
        );

    [Theory]
    [InlineData("bulk_guests", """{"action":"stop","selector":"tag:media"}""", true)]
    [InlineData("bulk_guests", """{"action":"start","selector":"tag:media"}""", false)]
    [InlineData("act", """{"tool":"stop_container","args":{"guest":103}}""", true)]
    public void The_action_argument_of_a_call_counts_as_well_as_its_name(string tool, string args, bool verifies) =>
        Assert.Equal(
            verifies,
            IsVerified(Assert.Single(ClaimDetector.FindClaims("I have stopped plex.")), (tool, args))
        );

    private static bool IsVerified(ActionClaim claim, (string Tool, string Args) call) =>
        Receipts.IsVerified(claim, [Receipt.FromCall(call.Tool, JsonElement.Parse(call.Args))], Lab.Clusters);

    private static IEnumerable<(string Sentence, string Deed)> LoadRows()
    {
        using var stream = typeof(ClaimDetectorTests).Assembly.GetManifestResourceStream("claims.tsv")!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split('\t'))
                .Select(r => (r[0], r[1])),
        ];
    }
}
