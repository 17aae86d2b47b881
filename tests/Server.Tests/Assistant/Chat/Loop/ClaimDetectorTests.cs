using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.LanguageModels;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Assistant.Chat;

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

    [Theory]
    [InlineData(
        "I created jellyfin like pihole and started it.",
        "create_container",
        """{"name":"jellyfin","start":true}""",
        true
    )]
    [InlineData(
        "I created jellyfin and started it.",
        "create_container",
        """{"name":"jellyfin","start":false}""",
        false
    )]
    [InlineData("I set the same tags as pihole.", "update_guest", """{"guest":104}""", true)]
    [InlineData("I took a snapshot of nas and updated it.", "safe_update_guest", """{"guest":102}""", true)]
    [InlineData("I rolled nas back.", "safe_update_guest", """{"guest":102,"rollback":true}""", false)]
    [InlineData("I updated web and db.", "safe_update_guest", """{"selector":{"tag":"prod"}}""", true)]
    [InlineData("I updated web and db.", "safe_update_guest", """{"selector":{"names":["web"]}}""", false)]
    [InlineData("I upgraded plex.", "safe_update_guest", """{"guest":103}""", true)]
    [InlineData("pve2 was updated and rebooted.", "rolling_update", "{}", true)]
    [InlineData("I rebooted pve2.", "upgrade_node", """{"node":"pve2","reboot_if_needed":true}""", true)]
    [InlineData("I rebooted pve2.", "upgrade_node", """{"node":"pve2"}""", false)]
    [InlineData("I installed the updates on pve2.", "upgrade_node", """{"node":"pve1"}""", false)]
    [InlineData("Plex is now running on pve1.", "evacuate_node", """{"node":"pve2"}""", true)]
    [InlineData("Nas is now backed up every night.", "add_to_backup_job", """{"job":"j","guests":[102]}""", true)]
    [InlineData("I backed up nas.", "add_to_backup_job", """{"job":"j","guests":[102]}""", false)]
    [InlineData("I restarted immich in nas.", "restart_app", """{"app":"immich"}""", true)]
    [InlineData("I restarted plex.", "restart_app", """{"app":"plex-server"}""", true)]
    [InlineData("I restarted plex.", "restart_app", """{"app":"immich"}""", false)]
    [InlineData("I deleted two snapshots on local-zfs.", "delete_snapshot", """{"guest":102,"name":"old"}""", true)]
    [InlineData("I deleted the storage tank.", "delete_snapshot", """{"guest":102,"name":"old"}""", false)]
    [InlineData("I deleted a backup of nas.", "delete_backup", """{"volume":"pbs:backup/vm/102/2026-01-01"}""", true)]
    [InlineData("I deleted a backup from tank.", "delete_backup", """{"volume":"pbs:backup/vm/102/2026"}""", false)]
    [InlineData("I ran df in nas.", "inspect_guest", """{"guest":102,"command":"df"}""", true)]
    [InlineData("I fixed nas.", "inspect_guest", """{"guest":102,"command":"df"}""", false)]
    [InlineData("I rebooted pve1.", "execute_ssh", """{"node":"pve1","command":"uptime"}""", false)]
    public void A_summary_is_verified_by_the_steps_of_a_call_that_was_approved_in_an_earlier_turn(
        string summary,
        string tool,
        string args,
        bool verifies
    ) =>
        Assert.Equal(
            verifies,
            IsVerifiedByOutcome(summary, Receipts.CreateApprovedMarker(tool, JsonElement.Parse(args)))
        );

    [Theory]
    [InlineData("safe_update_guest", "I took a snapshot of nas. The update broke it, so nas was rolled back.", true)]
    [InlineData("safe_update_guest", "I updated nas.", false)]
    [InlineData("safe_update_guest", "Done.", false)]
    [InlineData("rollback_snapshot", "Nas was rolled back.", false)]
    public void A_failed_call_verifies_only_the_steps_that_undo_it(string tool, string summary, bool verifies) =>
        Assert.Equal(
            verifies,
            IsVerifiedByOutcome(summary, Receipts.CreateFailedMarker(tool, JsonElement.Parse("""{"guest":102}""")))
        );

    private static bool IsVerifiedByOutcome(string summary, AdditionalPropertiesDictionary marker)
    {
        var history = WireFormatTests.RoundTrip([new(ChatRole.User, "outcome") { AdditionalProperties = marker }]);
        var receipts = Receipts.GetEarlierReceipts(history).ToList();
        var claims = ClaimDetector.FindClaims(summary).ToList();
        Assert.NotEmpty(claims);
        return claims.TrueForAll(claim => Receipts.IsVerified(claim, receipts, Lab.Clusters));
    }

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
