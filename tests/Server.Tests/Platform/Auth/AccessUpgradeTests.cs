using System.Text.Json;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Setup;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>The rows of release 0.3.0 get the safe value, unless the event log shows an administrator's choice.</summary>
[WithWorkers(WorkerGroups.Apps | WorkerGroups.Other)]
public sealed class AccessUpgradeTests
{
    private const string Unknown = """{"enabled":true}""";
    private const string Open = """{"enabled":true,"logsForViewers":true}""";
    private const string Closed = """{"enabled":true,"logsForViewers":false}""";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_recent_sign_in_rule_is_off_only_if_an_administrator_turned_it_off(bool wasChosen)
    {
        await using var server = await TestServer.StartAsync();
        await server.Time.WaitUntilIdleAsync();
        var policies = server.Services.GetRequiredService<Documents<StoredSignInPolicy>>();
        await policies.SaveAsync(new(WasOff: true), Cancellation);
        if (wasChosen)
        {
            await AppendAsync(server, "auth.policy-changed", "{}");
        }

        await UpgradeAsync(server);

        var policy = await policies.GetAsync(Cancellation);

        Assert.Equal(!wasChosen, policy.RequireRecentSignIn);
    }

    [Theory]
    [InlineData(false, Unknown, Open)]
    [InlineData(false, Unknown, Open, Open)]
    [InlineData(true, Unknown, Closed, Open)]
    [InlineData(true, Open)]
    [InlineData(true)]
    public async Task App_logs_stay_open_only_if_an_administrator_opened_them(bool isOpen, params string[] saves)
    {
        await using var server = await TestServer.StartAsync();
        await server.Time.WaitUntilIdleAsync();
        var discovery = server.Services.GetRequiredService<Documents<StoredAppDiscovery>>();
        await discovery.SaveAsync(new("lab", new(true), LogsWereOpen: true), Cancellation);
        foreach (var save in saves)
        {
            await AppendAsync(server, "app.settings", save);
        }

        await UpgradeAsync(server);

        var stored = await discovery.FindAsync("lab", Cancellation);

        Assert.Equal((isOpen, false), (stored!.Settings.LogsForViewers, stored.LogsWereOpen));
    }

    [Fact]
    public async Task Wall_links_get_their_creator_and_those_of_a_deleted_account_are_revoked()
    {
        await using var server = await TestServer.StartAsync();
        var tokens = server.Services.GetRequiredService<WallTokenService>();
        await server.Time.WaitUntilIdleAsync();
        foreach (var (name, actor) in new[] { ("Kitchen", "admin"), ("Office", "ada"), ("Garage", "bob") })
        {
            await tokens.AddAsync(name, null, actor, Cancellation);
            // The wording of 0.3.0.
            await AppendAsync(server, "wall.added", "{}", actor, $"{actor} added the wall token {name}");
        }

        await RunSqlAsync(server, "UPDATE wall_tokens SET owner = NULL");
        await AppendAsync(server, "test.marker", "{}");
        server.Time.Advance(TimeSpan.FromSeconds(1));
        await server.AddAccountAsync("bob", AccountRole.Admin, TestServer.Password);

        await UpgradeAsync(server);

        var link = Assert.Single(await tokens.ListAsync(Cancellation));
        Assert.Equal(("Kitchen", "admin"), (link.Name, link.Owner));
    }

    private static Task UpgradeAsync(TestServer server) =>
        server.Services.GetRequiredService<AccessUpgrade>().RunAsync(Cancellation);

    private static Task RunSqlAsync(TestServer server, string sql) =>
        server.Services.GetRequiredService<AppDb>().WriteAsync(db => db.Run(sql), Cancellation);

    private static async Task AppendAsync(
        TestServer server,
        string type,
        string data,
        string actor = "admin",
        string summary = "admin saved the settings"
    ) =>
        await server
            .Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = type,
                    Severity = Severity.Info,
                    Source = Source.User,
                    Actor = actor,
                    Cluster = "lab",
                    Summary = summary,
                    Data = JsonElement.Parse(data),
                },
                Cancellation
            );
}
