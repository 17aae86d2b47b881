using System.Text;

namespace Jarvis.Safety.Tests.Authorization;

public sealed class AccessScopeTests : IDisposable
{
    private const string Inside = """{"guest":103}""";
    private const string Outside = """{"guest":101}""";
    private static readonly AccessScope Core = new() { Pools = ["core"] };
    private static readonly Caller.Model ScopedModel = Rig.Model with { Access = Core };
    private static readonly Caller.Operator ScopedUser = Rig.Otto with { Access = Core };
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("lab", "media", "dev", true)]
    [InlineData("lab", "media/films", "test", true)]
    [InlineData("lab", "media2", "dev", false)]
    [InlineData("lab", null, "dev", false)]
    [InlineData("lab", "media", "prod", false)]
    [InlineData("office", "media", "dev", false)]
    public void A_guest_must_match_an_entry_of_every_list(string cluster, string? pool, string tag, bool expected)
    {
        var scope = new AccessScope
        {
            Clusters = ["lab"],
            Pools = ["media"],
            Tags = ["dev", "test"],
        };
        Assert.Equal(expected, scope.IncludesGuest(cluster, "pve1", pool, [tag]));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("null")]
    [InlineData("""{"pool":["core"]}""")]
    [InlineData("not JSON")]
    public void An_empty_or_unreadable_scope_contains_nothing(string json)
    {
        var scope = AccessScope.FromJson(json);
        Assert.False(scope.IncludesGuest("lab", "pve1", "core", []));
        Assert.False(scope.Contains(Core));
        Assert.NotNull(scope.Validate());
    }

    [Fact]
    public void An_intersection_is_never_wider_than_either_scope()
    {
        var nested = new AccessScope { Pools = ["core/dns"] };
        Assert.Equal(Core, AccessScope.FromJson(Core.ToJson()));
        Assert.Equal(Core, AccessScope.Intersect(null, Core));
        Assert.Equal(nested, AccessScope.Intersect(Core, nested));
        Assert.Equal(Core with { Tags = ["dev"] }, AccessScope.Intersect(Core, new() { Tags = ["dev"] }));
        Assert.Equal(AccessScope.Nothing, AccessScope.Intersect(Core, new() { Pools = ["media"] }));
        Assert.Equal(AccessScope.Nothing, AccessScope.Intersect(Core, AccessScope.Nothing));
    }

    [Fact]
    public Task An_undeclared_tool_is_refused() => _rig.AssertRefused("DENY_ROLE", "get_status", "{}", ScopedUser);

    [Fact]
    public async Task A_guest_outside_the_scope_looks_like_a_missing_guest()
    {
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("start_vm", Inside, ScopedModel));
        Assert.Equal("There is no guest 101.", (await _rig.Invoke("start_vm", Outside, ScopedModel)).Verdict.Why);
        Assert.Equal(
            "There is no guest twin.",
            (await _rig.Invoke("start_vm", """{"guest":"twin"}""", ScopedModel)).Verdict.Why
        );
        var preview = await _rig.Kernel.Invoker.PreviewAsync(
            "stop_vm",
            Encoding.UTF8.GetBytes(Outside),
            ScopedUser,
            _rig.Turn,
            Rig.Cancellation
        );
        Assert.Null(preview.Plan);
        Assert.Equal(["start 103"], _rig.Cluster.Effects);
    }

    [Fact]
    public Task A_plan_cannot_add_targets_outside_the_scope() =>
        _rig.AssertRefused("DENY_ARGS", "stop_many", """{"selector":{"tag":"prod"}}""", ScopedModel);

    [Fact]
    public async Task Only_a_scope_of_whole_clusters_can_change_a_storage()
    {
        const string storage = """{"storage":"nfs"}""";
        await _rig.AssertRefused("DENY_ROLE", "detach_storage", storage, ScopedUser);
        await _rig.AssertRefused(
            "DENY_ARGS",
            "detach_storage",
            storage,
            Rig.Otto with
            {
                Access = new() { Clusters = ["office"] },
            }
        );
        await _rig.RequestApproval("detach_storage", storage, Rig.Otto with { Access = new() { Clusters = ["lab"] } });
    }

    [Fact]
    public async Task A_scoped_user_can_access_only_requests_from_within_their_scope()
    {
        var approvals = _rig.Kernel.Approvals;
        var foreign = await _rig.RequestApproval("stop_vm", Outside, Rig.Mcp);
        var own = await _rig.RequestApproval("stop_vm", Inside, ScopedModel);
        using (AmbientScope.Enter(Core))
        {
            Assert.Equal([own.Id], approvals.List().Select(approval => approval.Id));
            Assert.Null(approvals.Find(foreign.Id));
        }

        Assert.IsType<ToolOutcome.Refused>(await _rig.Approve(foreign, ScopedUser));
        Assert.False((await approvals.ExtendAsync(foreign.Id, ScopedUser, Rig.Cancellation)).Allows);
        Assert.Equal(ApprovalState.Requested, approvals.Find(foreign.Id)!.State);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(own, ScopedUser));
        Assert.Equal(["stop 103"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task An_edit_cannot_leave_the_scope_of_the_requester()
    {
        var approval = await _rig.RequestApproval("stop_vm", Inside, ScopedModel);
        var edit = new Decision.Edit(Encoding.UTF8.GetBytes(Outside));
        Assert.IsType<ToolOutcome.Refused>(
            await _rig.Kernel.Approvals.DecideAsync(approval.Id, edit, ScopedUser, Rig.Cancellation)
        );
    }

    [Fact]
    public async Task An_approval_is_invalid_once_the_scope_of_the_requester_has_narrowed()
    {
        var approval = await _rig.RequestApproval("stop_vm", Outside, Rig.Model);
        _rig.Cluster.Scopes["otto"] = Core;
        Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Approve(approval, Rig.Anna)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task An_approval_is_invalid_once_its_guest_has_left_the_scope()
    {
        var approval = await _rig.RequestApproval("stop_vm", Inside, ScopedModel);
        _rig.Cluster.Guests[103] = _rig.Cluster.Guests[103] with { Pool = "other" };
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(approval, Rig.Anna)));
        Assert.Empty(_rig.Cluster.Effects);
    }
}
