using System.Net;
using Jarvis.Gate.Hosting;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Jarvis.Server.Messaging;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Maintenance.Power;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Messaging;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>What an account has created never gets back the rights that the account has lost.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class RoleChangeTests
{
    private static readonly AccessScope Lab = new() { Pools = ["lab"] };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_role_device_revokes_keys_apps_and_wall_links_for_good()
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);

        await ChangeAsync(server, AccountRole.Viewer);
        Assert.Equal((true, true, true), await ada.TryAsync());
        await ChangeAsync(server, AccountRole.Device);
        Assert.Equal((false, false, false), await ada.TryAsync());
        await ChangeAsync(server, AccountRole.Admin);
        Assert.Equal((false, false, false), await ada.TryAsync());
    }

    [Fact]
    public async Task An_account_that_an_earlier_release_made_a_device_has_no_working_key_even_after_a_promotion()
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        var accounts = server.Services.GetRequiredService<AccountStore>();
        var account = await accounts.FindAccountAsync("ada", Cancellation);

        await accounts.SaveAsync(account! with { Role = AccountRole.Device }, Cancellation);
        Assert.Equal((false, false, false), await ada.TryAsync());
        await ChangeAsync(server, AccountRole.Admin);
        Assert.Equal((false, false, false), await ada.TryAsync());
    }

    [Fact]
    public async Task Keys_and_apps_keep_the_lowest_role_and_the_narrowest_scope_of_their_owner()
    {
        await using var server = await TestServer.StartAsync();
        var ada = await AdaAccess.CreateAsync(server);

        await ChangeAsync(server, AccountRole.Operator);
        await AssertRightsAsync(Role.Operator, null);
        await ChangeAsync(server, AccountRole.Operator, Lab);
        await ChangeAsync(server, AccountRole.Admin);
        await AssertRightsAsync(Role.Operator, Lab);
        await ChangeAsync(server, AccountRole.Viewer);
        await ChangeAsync(server, AccountRole.Admin);
        await AssertRightsAsync(Role.Viewer, Lab);
        Assert.Equal((true, true, false), await ada.TryAsync());

        async Task AssertRightsAsync(Role role, AccessScope? scope)
        {
            var services = server.Services;
            var key = await services
                .GetRequiredService<ApiKeyCallerFactory>()
                .CreateMcpCallerAsync(ada.Key, Cancellation);
            var app = await services
                .GetRequiredService<IMcpTokenValidator>()
                .ResolveClientAsync(ada.Tokens["access_token"]!, Cancellation);
            Assert.Equal((role, scope), (key!.Role, key.Access));
            Assert.Equal((role, scope), (app!.Role, app.Access));
            var stored = Assert.Single(await services.GetRequiredService<ApiKeyService>().ListAsync(Cancellation));
            Assert.Equal(scope, ApiKeyCallerFactory.GetPermissions(stored).Scope);
        }
    }

    [Theory]
    [InlineData(AccountRole.Viewer)]
    [InlineData(AccountRole.Device)]
    public async Task A_lower_role_withdraws_the_waiting_request_and_pauses_the_schedule(AccountRole role)
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        await server.AddAccountAsync("ada", AccountRole.Operator, TestServer.Password);
        var ada = (await server.SignInAsync("ada")).Access;
        var schedule = await rig.ScheduleAsync("restart_vm", new { guest = 102 }, "0 2 1 1 *", ada);
        var request = (await rig.CallAsync("stop_vm", new { guest = 104 }, bearer: ada)).Answer.GetProperty("approval");
        var id = request.GetProperty("id").GetString()!;
        var approvals = server.Services.GetRequiredService<SafetyKernel>().Approvals;

        await ChangeAsync(server, AccountRole.Admin);
        Assert.Equal(ApprovalState.Requested, approvals.Find(id)!.State);
        Assert.False((await rig.GetStore().FindAsync(schedule, Cancellation))!.Paused);
        await ChangeAsync(server, role);
        await ChangeAsync(server, AccountRole.Operator);

        Assert.True(approvals.Find(id)!.IsWithdrawn);
        Assert.Equal(HttpStatusCode.Conflict, (await rig.DecideAsync(request, new { decision = "approve" })).Status);
        var decided = (await rig.WaitForEventsAsync("approval.decided", 1)).Where(row => row.Event.Correlation == id);
        Assert.Equal(
            "Approval request withdrawn: the user's role or scope was changed",
            Assert.Single(decided).Event.Summary
        );
        Assert.True((await rig.GetStore().FindAsync(schedule, Cancellation))!.Paused);
        Assert.Equal(schedule, Assert.Single(await rig.WaitForEventsAsync("schedule.paused", 1)).Event.Correlation);
    }

    [Fact]
    public async Task A_schedule_keeps_the_narrowest_scope_of_its_owner()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        await server.AddAccountAsync("ada", AccountRole.Operator, TestServer.Password);
        var ada = (await server.SignInAsync("ada")).Access;
        var id = await rig.ScheduleAsync("restart_vm", new { guest = 102 }, "0 2 1 1 *", ada);

        await ChangeAsync(server, AccountRole.Operator, Lab);
        await ChangeAsync(server, AccountRole.Operator);

        Assert.Equal(Lab, (await rig.GetStore().FindAsync(id, Cancellation))!.Scope);
    }

    [Theory]
    [InlineData(AccountRole.Operator)]
    [InlineData(AccountRole.Device)]
    public async Task A_telegram_link_follows_its_account_down_but_not_up(AccountRole laterRole)
    {
        await using var rig = await TelegramRig.StartAsync();
        await rig.AddOlgaAsync();
        var links = rig.Server.Services.GetRequiredService<MessengerLinkStore>();

        await ChangeAsync(rig.Server, AccountRole.Viewer, user: "olga");
        Assert.Equal(Role.Viewer, (await links.FindByChatAsync($"{TelegramRig.Olga}", Cancellation))?.Role);
        await ChangeAsync(rig.Server, laterRole, user: "olga");
        await ChangeAsync(rig.Server, AccountRole.Viewer, user: "olga");

        Assert.Null(await links.FindByChatAsync($"{TelegramRig.Olga}", Cancellation));
    }

    [Fact]
    public async Task A_power_plan_stays_disabled_after_its_owner_was_lowered()
    {
        await using var rig = await PowerRig.StartAsync();
        var server = rig.Tools.Cluster.Server;
        await rig.SetUpPlanAsync();
        await server.AddAccountAsync("ada", AccountRole.Admin, TestServer.Password);

        await ChangeAsync(server, AccountRole.Operator, user: "admin");
        await ChangeAsync(server, AccountRole.Admin, user: "admin");

        var settings = await rig.Services.GetRequiredService<PowerSettingsStore>().GetAsync(PowerRig.Key, Cancellation);
        Assert.Equal(
            "The role or scope of admin was changed. Set up the power plan again.",
            settings.Plan?.DisabledReason
        );
    }

    internal static async Task ChangeAsync(
        TestServer server,
        AccountRole role,
        AccessScope? scope = null,
        string user = "ada"
    ) =>
        Assert.Equal(
            UserChangeResult.Success,
            await server
                .Services.GetRequiredService<UserService>()
                .SetAccessAsync(user, role, scope, "admin", Cancellation)
        );
}
