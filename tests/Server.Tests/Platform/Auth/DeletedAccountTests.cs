using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Assistant)]
public sealed class DeletedAccountTests
{
    private const string Start105 = """{"tool":"start_vm","args":{"guest":105}}""";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task New_account_with_the_same_name_inherits_nothing()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var scope = new AccessScope { Clusters = [rig.Cluster.Clusters.Only!.Key] };
        var first = await AddBobAsync(rig, scope);
        var (_, started) = await rig.SendAsync(Start105, first.Access, idempotencyKey: "once");
        await rig.WaitForSuccessAsync(started, first.Access);
        var runPath = $"/api/tools/runs/{started.GetProperty("auditId")}";
        Assert.Equal(HttpStatusCode.OK, (await GetAsync(rig, runPath, first.Access)).Status);
        var request = await RequestStopAsync(rig, first.Access);
        var reminders = server.Services.GetRequiredService<StandingRequestStore>();
        var now = server.Time.GetUtcNow();
        await reminders.AddAsync(
            StandingRequest.CreateReminder("bob", "Renew the domain", now.AddDays(1), now),
            Cancellation
        );
        var deviceCookie = first
            .SetCookies.Single(c => c.StartsWith("jarvis_device_", StringComparison.Ordinal))
            .Split(';')[0]
            .Split('=')[1];
        Assert.NotNull(await ReadDeviceAsync());

        await rig.SendAsync("", path: "/api/users/bob", method: HttpMethod.Delete);
        Assert.Empty((await GetAsync(rig, "/api/approvals")).Answer.EnumerateArray());
        var second = await AddBobAsync(rig, scope);

        var (_, withdrawn) = await GetAsync(rig, $"/api/approvals/{request.GetProperty("id")}");
        Assert.Equal("denied", withdrawn.GetProperty("state").GetString());
        Assert.Contains("bob (deleted)", withdrawn.GetRawText(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Conflict, (await rig.DecideAsync(request, new { decision = "approve" })).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await GetAsync(rig, runPath, second.Access)).Status);
        var (_, repeated) = await rig.SendAsync(Start105, second.Access, idempotencyKey: "once");
        Assert.DoesNotContain(
            started.GetProperty("auditId").GetString()!,
            repeated.GetRawText(),
            StringComparison.Ordinal
        );
        Assert.Empty(await reminders.ListAsync(Cancellation));
        Assert.Null(await ReadDeviceAsync());

        async Task<string?> ReadDeviceAsync()
        {
            var account = await server
                .Services.GetRequiredService<AccountStore>()
                .FindAccountAsync("bob", Cancellation);
            return server.Services.GetRequiredService<DeviceCookieService>().Read(deviceCookie, "bob", account!.Id);
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Request_that_was_not_withdrawn_does_not_run_for_a_new_account()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var request = await RequestStopAsync(rig, (await AddBobAsync(rig, scope: null)).Access);

        // As if the server had been killed before the requests were withdrawn.
        await server.Services.GetRequiredService<AccountStore>().RemoveAsync("bob", Cancellation);
        await server.AddAccountAsync("bob", AccountRole.Operator, TestServer.Password);

        var (status, refusal) = await rig.DecideAsync(request, new { decision = "approve" });
        Assert.Equal(HttpStatusCode.Forbidden, status);
        Assert.Equal("The account of bob was deleted.", refusal.GetProperty("detail").GetString());
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_account_does_not_see_the_sign_ins_of_the_deleted_one()
    {
        await using var server = await TestServer.StartAsync();
        var events = server.Services.GetRequiredService<EventLog>();
        await AppendSignInAsync("from the old address");
        server.Time.Advance(TimeSpan.FromSeconds(1));
        await server.AddAccountAsync("bob", AccountRole.Viewer, TestServer.Password);
        await AppendSignInAsync("from the new address");

        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/api/events",
            (await server.SignInAsync("bob")).Access
        );

        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains("from the new address", text, StringComparison.Ordinal);
        Assert.DoesNotContain("from the old address", text, StringComparison.Ordinal);

        async Task AppendSignInAsync(string summary) =>
            await events.AppendAsync(
                new()
                {
                    Type = "session.started",
                    Severity = Severity.Info,
                    Source = Source.User,
                    Actor = "bob",
                    Summary = summary,
                },
                Cancellation
            );
    }

    private static async Task<SignedInUser> AddBobAsync(ToolRig rig, AccessScope? scope)
    {
        var server = rig.Cluster.Server;
        var users = server.Services.GetRequiredService<UserService>();
        Assert.Equal(
            UserChangeResult.Success,
            await users.AddAsync("bob", AccountRole.Operator, TestServer.Password, "admin", scope, Cancellation)
        );
        return await server.SignInAsync("bob");
    }

    private static async Task<JsonElement> RequestStopAsync(ToolRig rig, string bearer) =>
        (await rig.CallAsync("stop_vm", new { guest = 104 }, bearer: bearer)).Answer.GetProperty("approval");

    private static Task<(HttpStatusCode Status, JsonElement Answer)> GetAsync(
        ToolRig rig,
        string path,
        string? bearer = null
    ) => rig.SendAsync("", bearer, path, method: HttpMethod.Get);
}
