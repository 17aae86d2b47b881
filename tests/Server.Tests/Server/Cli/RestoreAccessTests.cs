using System.Net;
using Jarvis.Assistant.Chat;
using Jarvis.Automation.Schedules;
using Jarvis.Gate.Hosting;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Compatibility.Data;
using Jarvis.Server.Tests.Platform.Auth;
using Microsoft.Extensions.DependencyInjection;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Server.Tests.Server.Cli;

/// <summary>A restore over a data folder brings back no access that was revoked since the backup.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class RestoreAccessTests : IDisposable
{
    private const string NewPassword = "another password";
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Data => _folder.File("data");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Revoked_access_stays_revoked_and_all_sessions_end()
    {
        await using var server = await StartAsync();
        var users = server.Services.GetRequiredService<UserService>();
        var ada = await AdaAccess.CreateAsync(server);
        await server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var admin = await server.SignInAsync();
        var backup = await BackUpAsync(server);
        var lab = new AccessScope { Pools = ["lab"] };
        await users.UpdateAsync(
            "ada",
            AccountRole.Viewer,
            NewPassword,
            new(lab),
            keepAccess: false,
            "admin",
            Cancellation
        );
        await users.RemoveAsync("vera", "admin", takeWallLinks: false, Cancellation);
        await server.DisposeAsync();

        var run = await RestoreAsync(backup);

        Assert.Equal("", run.Error);
        Assert.All(
            [
                "Ended all sessions.",
                "Deleted the account vera.",
                "Kept the current password of ada.",
                "Changed the role of ada to viewer.",
                "Narrowed the scope of ada (pools: lab).",
                "Revoked the API key ci.",
                "Revoked the wall link Kitchen.",
                "Revoked the connected app ",
            ],
            (string line) => Assert.Contains(line, run.Output, StringComparison.Ordinal)
        );
        await using var restored = await TestServer.StartAsync(data: Data, time: server.Time);
        HttpResponseMessage[] refused =
        [
            await restored.SendAsync(HttpMethod.Get, "/api/tools", ada.Key),
            await restored.SendAsync(HttpMethod.Get, "/api/tools", admin.Access),
            await restored.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: admin.RefreshCookie),
            await restored.SendAsync(HttpMethod.Post, "/api/auth/wall", new { token = ada.WallToken }),
            await restored.LoginAsync("vera"),
            await restored.LoginAsync("ada"),
        ];
        Assert.All(refused, response => Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode));
        await restored.SignInAsync("ada", NewPassword);
        var account = await restored.Services.GetRequiredService<AccountStore>().FindAccountAsync("ada", Cancellation);
        Assert.Equal((AccountRole.Viewer, lab), (account!.Role, account.Scope));
    }

    [Fact]
    public async Task A_revoked_consent_to_read_files_stays_revoked()
    {
        await using var server = await StartAsync();
        var consents = server.Services.GetRequiredService<Jarvis.Safety.SafetyKernel>().FileConsents;
        var admin = new Jarvis.Safety.Caller.Operator
        {
            User = "admin",
            Session = "",
            Role = Role.Admin,
        };
        var kept = Jarvis.Safety.FileRecipient.ForKey("kept", Guid.NewGuid());
        var revoked = Jarvis.Safety.FileRecipient.ForKey("revoked", Guid.NewGuid());
        consents.SetAlways(kept, isAllowed: true, admin);
        consents.SetAlways(revoked, isAllowed: true, admin);
        var backup = await BackUpAsync(server);
        consents.SetAlways(revoked, isAllowed: false, admin);
        await server.DisposeAsync();

        await RestoreAsync(backup);

        using var database = RawDatabase.OpenReadOnly(Path.Combine(Data, DataFiles.Safety));
        Assert.Equal(kept.Id, Assert.Single(database.ReadTable("file_consents")).GetText("recipient"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_schedule_and_a_power_plan_run_again_only_if_their_owner_was_never_demoted(bool wasDemoted)
    {
        await using var server = await StartAsync();
        await server.AddAccountAsync("ada", AccountRole.Admin, TestServer.Password);
        await AddAutomationOfAdaAsync(server);
        var backup = await BackUpAsync(server);
        if (wasDemoted)
        {
            await RoleChangeTests.ChangeAsync(server, AccountRole.Viewer);
            await RoleChangeTests.ChangeAsync(server, AccountRole.Admin);
        }

        await server.DisposeAsync();

        await RestoreAsync(backup);

        var schedule = Assert.Single(ReadDocuments(StoredSchedule.Kind));
        Assert.Equal((wasDemoted, wasDemoted), (schedule.Paused, schedule.NextRunAt is null));
        Assert.Equal(
            wasDemoted ? "The role or scope of ada was changed. Set up the power plan again." : null,
            Assert.Single(ReadDocuments(PowerSettingsStore.Kind)).Plan!.DisabledReason
        );
    }

    [Fact]
    public async Task A_narrowed_schedule_and_a_stricter_two_factor_policy_stay()
    {
        await using var server = await StartAsync();
        await server.AddAccountAsync("ada", AccountRole.Operator, TestServer.Password);
        await AddAutomationOfAdaAsync(server);
        var policies = server.Services.GetRequiredService<Documents<SecondFactorPolicy>>();
        await policies.SaveAsync(new(RequiredForViewers: true, OperatorPasskeyApproval: true), Cancellation);
        var backup = await BackUpAsync(server);
        var lab = new AccessScope { Pools = ["lab"] };
        await server
            .Services.GetRequiredService<UserService>()
            .SetAccessAsync("ada", AccountRole.Operator, lab, "admin", Cancellation);
        await policies.SaveAsync(new(RequiredForOperators: true), Cancellation);
        await server.DisposeAsync();

        await RestoreAsync(backup);

        Assert.Equal(lab, Assert.Single(ReadDocuments(StoredSchedule.Kind)).Scope);
        Assert.Equal(
            [new(RequiredForViewers: true, RequiredForOperators: true)],
            ReadDocuments(SecondFactorPolicy.Kind)
        );
    }

    [Fact]
    public async Task A_deleted_account_gets_back_neither_its_schedule_nor_its_reminder()
    {
        await using var server = await StartAsync();
        await server.AddAccountAsync("ada", AccountRole.Admin, TestServer.Password);
        await AddAutomationOfAdaAsync(server);
        var now = server.Time.GetUtcNow();
        var reminder = StandingRequest.CreateReminder("ada", "Renew the domain", now.AddDays(1), now);
        await server.Services.GetRequiredService<StandingRequestStore>().AddAsync(reminder, Cancellation);
        var backup = await BackUpAsync(server);
        await server
            .Services.GetRequiredService<UserService>()
            .RemoveAsync("ada", "admin", takeWallLinks: false, Cancellation);
        await server.DisposeAsync();

        var run = await RestoreAsync(backup);

        Assert.Contains("Paused the schedules of ada.", run.Output, StringComparison.Ordinal);
        Assert.Null(Assert.Single(ReadDocuments(StoredSchedule.Kind)).NextRunAt);
        Assert.Empty(ReadDocuments(StandingRequestStore.Kind));
    }

    [Fact]
    public async Task A_key_that_was_not_revoked_works_with_its_current_rights()
    {
        await using var server = await StartAsync();
        var ada = await AdaAccess.CreateAsync(server);
        var backup = await BackUpAsync(server);
        await RoleChangeTests.ChangeAsync(server, AccountRole.Viewer);
        await RoleChangeTests.ChangeAsync(server, AccountRole.Admin);
        await server.DisposeAsync();

        await RestoreAsync(backup);

        await using var restored = await TestServer.StartAsync(data: Data, time: server.Time);
        var callers = restored.Services.GetRequiredService<ApiKeyCallerFactory>();
        Assert.Equal(Role.Viewer, (await callers.CreateMcpCallerAsync(ada.Key, Cancellation))?.Role);
    }

    [Fact]
    public async Task A_newer_backup_after_an_older_one_brings_back_its_accounts_but_no_revoked_key()
    {
        await using var server = await StartAsync();
        var older = await BackUpAsync(server);
        await AdaAccess.CreateAsync(server);
        var newer = await BackUpAsync(server);
        var keys = server.Services.GetRequiredService<ApiKeyService>();
        await keys.RemoveAsync((await keys.ListAsync(Cancellation))[0].Id, "admin", Cancellation);
        await server.DisposeAsync();

        await RestoreAsync(older);
        await (await TestServer.StartAsync(data: Data, time: server.Time)).DisposeAsync();
        await RestoreAsync(newer);

        Assert.Equal(["ada", "admin"], ReadColumn("accounts", "name"));
        Assert.Equal(["Kitchen"], ReadColumn("wall_tokens", "name"));
        Assert.Empty(ReadColumn("api_keys", "name"));
        Assert.All(ReadDocuments(SecondFactorPolicy.Kind), policy => Assert.True(policy.RequiredForViewers));
    }

    [Fact]
    public async Task The_current_administrator_is_kept_if_those_of_the_backup_were_deleted()
    {
        await using var server = await StartAsync();
        var backup = await BackUpAsync(server);
        await server.AddAccountAsync("ada", AccountRole.Admin, NewPassword);
        await server.Services.GetRequiredService<UserService>().RemoveAsync("admin", "ada", false, Cancellation);
        await server.DisposeAsync();

        await RestoreAsync(backup);

        await using var restored = await TestServer.StartAsync(data: Data, time: server.Time);
        await restored.SignInAsync("ada", NewPassword);
        Assert.Equal(["ada"], ReadColumn("accounts", "name"));
    }

    [Theory]
    [InlineData("damaged", "cannot read the previous data")]
    [InlineData("missing", "cannot read the previous data (jarvis.db is missing)")]
    [InlineData("set up again", "belongs to another installation")]
    public async Task Without_the_replaced_accounts_the_sessions_end_and_the_command_warns(string state, string warning)
    {
        await using var server = await StartAsync();
        var backup = await BackUpAsync(server);
        await server.DisposeAsync();
        Array.ForEach(Directory.GetFiles(Data, $"{AppDb.Name}*"), File.Delete);
        if (state is "damaged")
        {
            await File.WriteAllTextAsync(Path.Combine(Data, AppDb.Name), new string('x', 4096), Cancellation);
        }
        else if (state is "set up again")
        {
            Assert.Equal(0, (await CliRun.ExecuteAsync("accept-loss", AppDb.Name, "--data", Data)).Code);
            await using var again = await TestServer.StartAsync(data: Data, time: server.Time);
            await again.SignInAsync();

            // All test servers copy their tables from one database, with its time of creation.
            await again
                .Services.GetRequiredService<AppDb>()
                .WriteAsync(db => db.Run("UPDATE schema_versions SET at = at + 1"), Cancellation);
        }

        var run = await RestoreAsync(backup);

        Assert.Contains(warning, run.Error, StringComparison.Ordinal);
        Assert.Contains("can work again", run.Error, StringComparison.Ordinal);
        Assert.Equal(["admin"], ReadColumn("accounts", "name"));
        Assert.Empty(ReadColumn("sessions", "user"));
    }

    [Theory]
    [InlineData("bfa64d9")]
    [InlineData("73268ed3")]
    [InlineData("1e896eb7")]
    [InlineData("42d17ce2")]
    [InlineData("0.4.0")]
    public async Task The_rollback_of_an_upgrade_keeps_the_old_format_and_the_revocations(string release)
    {
        var released = new ReleasedData(release);
        released.ExtractDataFolder(Data);
        var file = Path.Combine(Data, AppDb.Name);
        var versions = DatabaseInspector.ReadVersions(file);
        var accounts = ReadColumn("accounts", "name");
        using (var connection = new SqliteFile(file, TimeProvider.System).OpenWriter())
        {
            AppDbMigrator.Migrate(connection, AppDbMigrator.Migrations, TimeProvider.System);
            connection.Run(
                """
                DELETE FROM api_keys; DELETE FROM passkeys; DELETE FROM documents WHERE kind = 'oidc-provider'; DELETE FROM messenger_links;
                DELETE FROM accounts WHERE name = 'olga';
                UPDATE documents SET json = json_set(json, '$.requiredForViewers', json('true')) WHERE kind = 'second-factor-policy';
                """
            );
        }

        var run = await RestoreAsync(released.BackupArchive);

        Assert.Equal("", run.Error);
        Assert.Contains("Deleted the account olga.", run.Output, StringComparison.Ordinal);
        Assert.Equal(versions, DatabaseInspector.ReadVersions(file));
        Assert.Equal(accounts.Where(name => name != "olga"), ReadColumn("accounts", "name"));
        Assert.Empty(ReadColumn("api_keys", "name"));
        Assert.All(ReadDocuments(SecondFactorPolicy.Kind), policy => Assert.True(policy.RequiredForViewers));
        Assert.Empty(ReadColumn("passkeys", "name"));
        Assert.DoesNotContain(ReadColumn("messenger_links", "chat_name"), name => name != "");
        Assert.DoesNotContain(ReadColumn("oidc_provider", "settings"), settings =>
            settings.Contains("\"enabled\":true", StringComparison.Ordinal)
        );
    }

    private static async Task AddAutomationOfAdaAsync(TestServer server)
    {
        var now = server.Time.GetUtcNow();
        var approval = new Jarvis.Safety.ScheduleApproval
        {
            Tool = "restart_vm",
            Arguments = """{"guest":102}""",
            Tier = Jarvis.Safety.Tier.Red,
            Guests = [],
            ApprovedBy = "ada",
        };
        var schedule = new StoredSchedule
        {
            Id = "yearly",
            Cluster = "lab",
            Tool = approval.Tool,
            Targets = "db (102)",
            Approval = approval,
            Selection = new Dictionary<int, string>(),
            Schedule = "0 2 1 1 *",
            TimeZone = "UTC",
            Owner = "ada",
            CreatedAt = now,
            NextRunAt = now.AddDays(30),
        };
        await server.Services.GetRequiredService<Documents<StoredSchedule>>().SaveAsync(schedule, Cancellation);
        var plan = new StoredPowerPlan(approval, "ada", null, now, PowerPlanMode.ReportOnly);
        await server
            .Services.GetRequiredService<PowerSettingsStore>()
            .UpdateAsync("lab", settings => settings with { Plan = plan });
    }

    private async Task<TestServer> StartAsync()
    {
        var server = await TestServer.StartAsync(data: Data);
        await server.SignInAsync();
        return server;
    }

    private async Task<string> BackUpAsync(TestServer server)
    {
        await server.Time.StepAsync(TimeSpan.FromSeconds(5));
        var backup = await new DataFolderBackup(new(Data), server.Time).CreateAsync(_folder.Path, "1", Cancellation);
        await server.Time.StepAsync(TimeSpan.FromSeconds(5));
        return backup.File;
    }

    private async Task<CliRun> RestoreAsync(string archive)
    {
        var run = await CliRun.ExecuteAsync("restore", archive, "--data", Data, "--replace");
        Assert.True(run.Code == 0, run.Error);
        return run;
    }

    private List<T> ReadDocuments<T>(DocumentKind<T> kind)
        where T : class => OfflineAppDb.Read(new(Data), connection => new DocumentTable<T>(kind).List(connection));

    private List<string> ReadColumn(string table, string column)
    {
        using var database = RawDatabase.OpenReadOnly(Path.Combine(Data, AppDb.Name));
        return [.. database.ReadTable(table).Select(row => row.GetText(column)).Order(StringComparer.Ordinal)];
    }
}
