using System.Text.Json.Nodes;

namespace Jarvis.Safety.Tests.Approvals;

public sealed class FactsMigrationTests : IDisposable
{
    private const string Guest101 = """{"guest":101}""";
    private static readonly NamedTarget Web = new("lab", Kind.Guest, "101", "web");

    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_stored_request_keeps_its_facts_whatever_its_texts_say()
    {
        var waiting = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Tamper(
            "UPDATE approvals SET why = 'Reworded.', plan = json_set(plan, '$.summary', 'Reworded.', '$.targets[0].text', 'x')"
        );

        var stored = _rig.Kernel.Approvals.Find(waiting.Id)!;

        Assert.Equal("", stored.BareReason);
        Assert.Equal(waiting.Plan.HasOwnSummary, stored.Plan.HasOwnSummary);
        Assert.Equal(Web with { Node = "pve1" }, stored.Plan.Targets[0].Target);
    }

    [Theory]
    [InlineData("Description", "notes", true, false)]
    [InlineData("comment", "nightly", true, false)]
    [InlineData("backup job", null, true, true)]
    [InlineData("Backup job “nightly”", null, true, false)]
    [InlineData("comment", null, false, false)]
    [InlineData("Cores", "2", false, false)]
    public async Task Free_text_in_an_old_plan_stays_untrusted(
        string label,
        string? before,
        bool isUntrusted,
        bool namesSubject
    )
    {
        var row = new JsonObject
        {
            ["what"] = label,
            ["before"] = before,
            ["after"] = "new",
        };

        var change = Assert.Single((await ReadOldAsync("Change it.", row)).Plan.Changes);

        Assert.Equal((isUntrusted, namesSubject), (change.IsUntrusted, change.NamesSubject));
    }

    [Theory]
    [InlineData("stop_vm: Stops a VM.", false, null, null)]
    [InlineData("Delete the final backup of old (107) from nfs.", true, "old", 107)]
    [InlineData("Add ci (104) to backup job \"daily to nfs\".", true, "daily to nfs", null)]
    public async Task The_summary_of_an_old_plan_gives_its_subject(string summary, bool isOwn, string? name, int? vmid)
    {
        var plan = (await ReadOldAsync(summary)).Plan;

        Assert.Equal((isOwn, name, vmid), (plan.HasOwnSummary, plan.Subject?.Name, plan.Subject?.Vmid));
    }

    [Fact]
    public async Task An_old_request_has_targets_and_a_bare_reason_and_can_be_withdrawn()
    {
        var approval = await ReadOldAsync("Reboot pve1.");
        _rig.Tamper(
            "UPDATE approvals SET state = 2, reason = 'the request was withdrawn', plan = json_remove(plan, '$.bareReason')"
        );
        Upgrade();

        var target = Assert.Single(approval.Plan.Targets);
        Assert.Equal(new("lab", Kind.Node, "pve1", null), target.Target);
        Assert.Equal([Web], target.Dependents);
        Assert.Equal("the assistant proposed it.", approval.BareReason);
        Assert.False(approval.IsWithdrawn);
        Assert.True(_rig.Kernel.Approvals.Find(approval.Id)!.IsWithdrawn);
    }

    [Theory]
    [InlineData("unbound (102) in lab", "lab", Kind.Guest, "102", "unbound")]
    [InlineData("storage (102) in lab", "lab", Kind.Guest, "102", "storage")]
    [InlineData("guest 102 (unbound) in lab", "lab", Kind.Guest, "102", "unbound")]
    [InlineData("guest 102 of lab (unbound)", "lab", Kind.Guest, "102", "unbound")]
    [InlineData("guest 102 of lab", "lab", Kind.Guest, "102", null)]
    [InlineData("storage pve1/local (local) in lab", "lab", Kind.Storage, "pve1/local", "local")]
    [InlineData("volume local:backup/a.zst (on pve1) in lab", "lab", Kind.Volume, "local:backup/a.zst", "on pve1")]
    [InlineData("entity lock.front (Front door)", null, Kind.Entity, "lock.front", "Front door")]
    public async Task The_label_in_an_old_audit_row_gives_its_target(
        string label,
        string? cluster,
        Kind kind,
        string id,
        string? name
    )
    {
        var payload = new JsonObject { ["targets"] = new JsonArray(label, "something else") };
        await _rig.Invoke("start_vm", Guest101, Rig.Otto);
        _rig.Tamper($"DROP TRIGGER payloads_stay; UPDATE payloads SET text = '{payload.ToJsonString()}'");

        Upgrade();

        Assert.Equal([new(cluster, kind, id, name)], Assert.Single(_rig.Kernel.Audit.ReadActions()).TargetDetails);
    }

    [Fact]
    public async Task Actions_of_both_formats_are_found_by_their_target()
    {
        var old = await _rig.Invoke("start_vm", Guest101, Rig.Otto);
        _rig.Tamper("DROP TRIGGER payloads_stay; UPDATE payloads SET text = json_remove(text, '$.targetDetails')");
        Upgrade();
        var current = await _rig.Invoke("start_vm", Guest101, Rig.Otto);
        await _rig.Invoke("start_vm", """{"guest":102}""", Rig.Otto);

        var actions = _rig.Kernel.Audit.ReadActions(filter: new() { Target = new("lab", Kind.Guest, "101") });

        Assert.Equal([current.AuditId, old.AuditId], actions.Select(action => action.Id));
        Assert.All(actions, action => Assert.Equal("web", Assert.Single(action.TargetDetails).Name));
    }

    [Theory]
    [InlineData("""{"text":"Stopped.","cause":"Cancelled","cancelledBy":"key:a"}""", CauseCode.Cancelled, "key:a")]
    [InlineData("""{"text":"The script says: bob cancelled it.","cause":null}""", null, null)]
    [InlineData("""{"text":"x","cause":"CauseOfALaterRelease"}""", null, null)]
    [InlineData("""{"text":"It was stopped: person:ann cancelled it."}""", CauseCode.Cancelled, "person:ann")]
    [InlineData("""{"text":"The server ended while it ran."}""", CauseCode.Interrupted, null)]
    [InlineData("""{"text":"The task failed."}""", null, null)]
    public async Task Only_an_outcome_without_a_stored_cause_gets_it_from_its_text(
        string payload,
        CauseCode? cause,
        string? actor
    )
    {
        var run = await _rig.Invoke("start_vm", Guest101, Rig.Otto);
        _rig.Tamper($"DROP TRIGGER payloads_stay; UPDATE payloads SET text = '{payload}'");
        Upgrade();

        var outcome = _rig.Kernel.Audit.ReadSupplemented(run.AuditId).Single(row => row.Part is AuditPart.Outcome);

        Assert.Equal(new(cause, actor), RunEnding.Read(JsonNode.Parse(outcome.Text!)!.AsObject()));
        Assert.Equal(payload, _rig.Kernel.Audit.Of(run.AuditId)[^1].Text);
    }

    [Fact]
    public async Task The_supplement_of_a_payload_is_deleted_with_it()
    {
        await _rig.Invoke("start_vm", Guest101, Rig.Otto);
        _rig.Tamper("DROP TRIGGER payloads_stay; UPDATE payloads SET text = json_remove(text, '$.targetDetails')");
        Upgrade();
        Assert.Equal("1", $"{_rig.QueryDatabase("SELECT count(*) FROM payload_supplements")}");

        _rig.Tamper("DELETE FROM payloads");

        Assert.Equal("0", $"{_rig.QueryDatabase("SELECT count(*) FROM payload_supplements")}");
    }

    private void Upgrade()
    {
        _rig.Tamper("PRAGMA user_version = 8");
        _rig.Reopen();
    }

    /// <summary>Stores a request as an earlier release did, and reads it.</summary>
    private async Task<Approval> ReadOldAsync(string summary, params JsonNode[] changes)
    {
        var waiting = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        var plan = JsonNode.Parse(
            """
            {
              "tool": "stop_vm", "arguments": "{}", "tier": "Red", "raisedBecause": null, "warnings": [],
              "targets": [{ "text": "node pve1 of lab", "effect": "Interrupts", "holds": ["web (101) in lab"] }],
              "duration": null, "undo": null, "askedAfterReading": [], "modelSays": null
            }
            """
        )!;
        plan["summary"] = summary;
        plan["changes"] = new JsonArray(changes);
        _rig.Tamper(
            $"UPDATE approvals SET plan = '{plan.ToJsonString()}', why = 'This action requires approval: the assistant proposed it.'"
        );
        Upgrade();
        return _rig.Kernel.Approvals.Find(waiting.Id)!;
    }
}
