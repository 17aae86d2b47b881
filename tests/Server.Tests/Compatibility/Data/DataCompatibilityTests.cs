using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>
/// Opens data that an earlier release wrote, and uses it through the API. The clock stands at the moment the data was
/// written, so nothing in it ever expires. See docs/development/releasing.md.
/// </summary>
[WithWorkers(WorkerGroups.All)]
public sealed class DataCompatibilityTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string DataFolder => _folder.File("data");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("bfa64d9")]
    [InlineData("73268ed3")]
    [InlineData("1e896eb7")]
    [InlineData("42d17ce2")]
    [InlineData("0.4.0")]
    [InlineData("format-6")]
    public async Task A_released_data_folder_opens_with_all_its_data(string release)
    {
        var data = new ReleasedData(release);
        data.ExtractDataFolder(DataFolder);

        await VerifyAsync(data);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Long)]
    [InlineData(UpgradeStage.WritingBackup)]
    [InlineData(UpgradeStage.BackedUp)]
    [InlineData(UpgradeStage.Migrating)]
    [InlineData(UpgradeStage.Committed)]
    public async Task A_server_that_is_killed_during_the_upgrade_loses_no_data_and_no_secret(UpgradeStage stage)
    {
        var data = new ReleasedData("0.4.0");
        data.ExtractDataFolder(DataFolder);
        var backups = _folder.File("backups");
        var writtenAt = data.ReadExpected()["now"]!.GetValue<DateTimeOffset>();

        await KilledUpgrade.RunAsync(new(DataFolder), backups, writtenAt, stage);

        await VerifyAsync(data);
        Assert.False(File.Exists(Path.Combine(DataFolder, KilledUpgrade.ConvertedFile)));
        Assert.False(File.Exists(Path.Combine(DataFolder, UpgradeBackup.Marker)));
        var upgradeFiles = Directory.GetFileSystemEntries(backups, "jarvis-pre-upgrade-*");
        Assert.NotEmpty(upgradeFiles);
        Assert.All(upgradeFiles, path => Assert.EndsWith(".tar.gz", path, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("0.4.0")]
    [InlineData("format-6")]
    public async Task A_released_backup_restores_with_all_its_data(string release)
    {
        var data = new ReleasedData(release);
        await RestoreAsync(data);

        await VerifyAsync(data);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("bfa64d9")]
    [InlineData("73268ed3")]
    [InlineData("1e896eb7")]
    [InlineData("42d17ce2")]
    public Task The_backups_of_older_releases_restore_too(string release) =>
        A_released_backup_restores_with_all_its_data(release);

    [Theory]
    [InlineData("0.4.0")]
    [InlineData("format-6")]
    public async Task The_runs_of_a_killed_release_are_recovered_and_its_power_plan_finishes_the_shutdown(
        string release
    )
    {
        var data = new ReleasedData(release).Interrupted;
        data.ExtractDataFolder(DataFolder);
        await using var restarted = await InterruptedInstallation.StartAsync(
            data,
            DataFolder,
            _folder.File("simulator")
        );

        await restarted.VerifyRecoveryAsync();
        await restarted.VerifyPowerCutAsync();
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("1e896eb7")]
    [InlineData("42d17ce2")]
    public Task The_runs_of_older_killed_releases_are_recovered_too(string release) =>
        The_runs_of_a_killed_release_are_recovered_and_its_power_plan_finishes_the_shutdown(release);

    [Fact]
    public async Task A_power_plan_of_an_earlier_release_shuts_down_protected_guests()
    {
        var data = new ReleasedData("0.4.0").Interrupted;
        data.ExtractDataFolder(DataFolder);
        await using var restarted = await InterruptedInstallation.StartAsync(
            data,
            DataFolder,
            _folder.File("simulator")
        );
        await restarted.VerifyRecoveryAsync();
        Assert.NotEqual(0, await restarted.ProtectRunningGuestsAsync());

        await restarted.VerifyPowerCutAsync();

        await restarted.VerifyCleanShutdownAsync();
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("1e896eb7")]
    [InlineData("42d17ce2")]
    [InlineData("0.4.0")]
    [InlineData("format-6")]
    public async Task The_runs_in_a_released_backup_are_recovered(string release)
    {
        var data = new ReleasedData(release).Interrupted;
        await RestoreAsync(data);
        await using var restarted = await InterruptedInstallation.StartAsync(
            data,
            DataFolder,
            _folder.File("simulator")
        );

        await restarted.VerifyRecoveryAsync();
    }

    [Fact]
    public async Task The_stored_calls_of_a_release_keep_working()
    {
        var data = new ReleasedData("8b80767d4/calls");
        var expected = data.ReadExpected();
        data.ExtractDataFolder(DataFolder);
        data.ExtractSimulatorCertificates(_folder.File("simulator"));
        var time = new TestClock(expected["now"]!.GetValue<DateTimeOffset>());
        var options = new SimulatorOptions
        {
            Scenario = "three-nodes",
            Listen = IPEndPoint.Parse($"{expected["proxmox"]!["address"]}"),
            Token = $"{expected["proxmox"]!["token"]}",
            SingleEndpoint = true,
            DataFolder = _folder.File("simulator"),
        };
        await using var proxmox = await SimulatorHost.StartAsync(options, time, Cancellation);
        UndoChecks.ApplyGuestSettings(expected, proxmox);
        await using var server = await TestServer.StartAsync(
            [("Wake:Nodes:0:Address", "127.0.0.1"), ("Auth:AccessMinutes", "60")],
            DataFolder,
            password: null,
            time: time
        );
        var checks = new StoredCallChecks(expected, server, time);
        await time.RunForAsync(TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(5));

        await checks.VerifyApprovalsAsync();
        await checks.VerifySchedulesAsync();
    }

    private async Task RestoreAsync(ReleasedData data)
    {
        string[] restore = ["restore", data.BackupArchive, "--data", DataFolder];
        if (data.ReadExpected()["recoveryKey"] is { } recoveryKey)
        {
            var refused = await JarvisCommand.RunAsync(restore);
            Assert.NotEqual(0, refused.ExitCode);
            Assert.Contains("needs the recovery key", refused.Output, StringComparison.Ordinal);

            var file = _folder.File("recovery-key");
            await File.WriteAllTextAsync(file, $"{recoveryKey}", Cancellation);
            restore = [.. restore, "--recovery-key-file", file];
        }

        (await JarvisCommand.RunAsync(restore)).AssertExitCode(0);
    }

    private async Task VerifyAsync(ReleasedData data)
    {
        var expected = data.ReadExpected();
        var secrets = new StoredSecrets(DataFolder, expected);
        var hasFormat2Data = data.Format >= 2;
        var writtenAt = expected["now"]!.GetValue<DateTimeOffset>();
        var time = new TestClock(hasFormat2Data ? RestartChecks.GetStartTime(expected) : writtenAt);
        data.ExtractSimulatorCertificates(_folder.File("simulator"));
        using var backupServerCertificate = X509Certificate2.CreateFromPemFile(
            _folder.File("simulator/pve1.pem"),
            _folder.File("simulator/pve1.key")
        );
        using var identityProvider = hasFormat2Data ? new IdentityProviderMock(expected["singleSignOn"]!, time) : null;
        var mockAddress = new Uri($"{expected["mockAddress"]}");
        await using var mock = await RecordingService.StartAsync(
            IPEndPoint.Parse(mockAddress.Authority),
            expected["smtpPort"]!.GetValue<int>(),
            expected["mqttPort"]!.GetValue<int>(),
            hasFormat2Data ? (expected["pbsPort"]!.GetValue<int>(), backupServerCertificate) : null
        );
        mock.IdentityProvider = identityProvider;
        await using var proxmox = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "three-nodes",
                Listen = IPEndPoint.Parse($"{expected["proxmox"]!["address"]}"),
                Token = $"{expected["proxmox"]!["token"]}",
                SingleEndpoint = true,
                NutPort = expected["nutPort"]?.GetValue<int>(),
                DataFolder = _folder.File("simulator"),
            },
            time,
            Cancellation
        );

        var restart = hasFormat2Data ? new RestartChecks(expected, proxmox, time) : null;
        if (restart is not null)
        {
            await restart.PrepareClusterAsync();
            time.SetUtcNow(writtenAt);
        }

        var storedWork = data.Format >= 4 ? new StoredWorkChecks(expected, proxmox, time) : null;
        storedWork?.PrepareCluster();
        var undos = data.Format >= 5 ? new UndoChecks(expected, proxmox, time) : null;
        undos?.PrepareCluster();

        await File.WriteAllTextAsync(_folder.File("ssh-key"), "never used to connect", Cancellation);

        // Without a password file, only the stored hashes can let anyone in.
        await using var server = await TestServer.StartAsync(
            [
                ("Ssh:Hosts:0:Cluster", "lab"),
                ("Ssh:Hosts:0:Node", "pve1"),
                ("Ssh:Hosts:0:Address", mockAddress.Host),
                ("Ssh:Hosts:0:Port", $"{mockAddress.Port}"),
                ("Ssh:Hosts:0:KeyFile", _folder.File("ssh-key")),
                ("Wake:Nodes:0:Address", mockAddress.Host),
            ],
            DataFolder,
            password: null,
            configure: builder => builder.Services.AddSingleton(SendPublicRequestsTo(mockAddress, time.Transport)),
            time: time
        );
        var users = new Dictionary<string, JsonClient>();
        foreach (var (name, password) in expected["passwords"]!.AsObject())
        {
            var factors = expected["secondFactors"];
            var code = $"{factors?["user"]}" == name ? $"{factors!["totpCode"]}" : null;
            users[name] = await new JsonClient(server.Http).SignInAsync(name, $"{password}", code);
        }

        var admin = users["admin"];
        await Polling.UntilAsync("a connection with the stored Proxmox token and fingerprint", async () =>
            (await admin.GetAsync("/api/clusters")).AsArray().Any(c => $"{c!["key"]} {c["quorate"]}" == "lab true")
        );

        if (data.Format == 4)
        {
            RenumberReminders(expected);
        }

        await VerifyRecordsAsync(expected, users);
        await VerifyHistoryAsync(expected["history"]!, admin);
        await VerifyTokensAsync(expected, new(server.Http));
        await JsonClient.ReadTextAsync(
            await admin.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = false })
        );
        if (restart is not null)
        {
            await new AccessChecks(expected, server.Http).VerifyAsync();
            await restart.VerifyAsync(admin);
        }

        if (data.Format >= 3)
        {
            await VerifyWatcherAsync(expected["watcherCredential"]!, new(server.Http));
        }

        if (undos is not null)
        {
            VerifyReusedVmid(expected["reusedVmid"]!, server);
            await undos.VerifyAsync(admin);
        }

        if (storedWork is not null)
        {
            await VerifyDisplayTokensAsync(expected, new(server.Http));
            await storedWork.VerifyAsync(admin, users["olga"]);
        }

        if (data.Format >= 6)
        {
            await VerifyEarlierVersionAsync(expected["outdatedForm"]!, admin);
        }

        await VerifySafetyStateAsync(expected, admin);
        await VerifyOutgoingSecretsAsync(expected, admin, mock, time);
        await VerifyFilesAsync(expected, admin);
        await VerifyFindingAsync(expected["finding"]!, admin);
        await VerifyHashChainsAsync(expected, admin);
        await secrets.AssertHiddenAsync(server.Log);
    }

    /// <summary>The stored hosted model has a public address, which a test must never resolve.</summary>
    private static OutboundTransport SendPublicRequestsTo(Uri proxy, OutboundTransport transport) =>
        new()
        {
            TimeoutClock = transport.TimeoutClock,
            MinRealTimeout = transport.MinRealTimeout,
            ConfigureHandler = handler =>
            {
                handler.Proxy = new WebProxy(proxy, BypassOnLocal: true);
                transport.Configure(handler);
            },
        };

    /// <summary>Three standing requests have the IDs of the reminders, which the upgrade therefore numbers after them.</summary>
    private static void RenumberReminders(JsonNode expected)
    {
        var listed = expected["reads"]!
            .AsArray()
            .Where(read => $"{read!["path"]}" is "/api/standing-requests")
            .SelectMany(read => read!["expected"]!["items"]!.AsArray())
            .Where(item => $"{item!["kind"]}" is "reminder");
        foreach (var reminder in listed.Concat(expected["reminders"]!["items"]!.AsArray()))
        {
            reminder!["id"] = reminder["id"]!.GetValue<int>() + 3;
        }
    }

    private static async Task VerifyRecordsAsync(JsonNode expected, Dictionary<string, JsonClient> users)
    {
        var missing = new List<string>();
        IncidentChecks.UpdateReads(expected["reads"]!.AsArray());
        foreach (var read in expected["reads"]!.AsArray())
        {
            var path = $"{read!["path"]}";
            if (path is "/api/wall")
            {
                // The upgrade revokes the link of a deleted administrator.
                read["expected"]!.AsArray().RemoveAll(link => $"{link!["name"]}" is "Garage");
            }

            var user = users[$"{read["user"]}"];
            var response = await user.GetAsync(path);
            await IncidentChecks.AddProblemAsync(response, user);
            missing.AddRange(JsonSubset.FindMissing(path, read["expected"], response));
        }

        var reminders = await users["admin"].CallToolAsync("list_reminders", new { });
        missing.AddRange(JsonSubset.FindMissing("list_reminders", expected["reminders"], reminders["result"]));
        Assert.True(missing.Count == 0, $"Stored data was lost or changed:\n{string.Join('\n', missing)}");
    }

    private static async Task VerifyHistoryAsync(JsonNode expected, JsonClient admin)
    {
        var history = await admin.GetAsync($"{expected["path"]}");
        var samples = history["times"]!
            .AsArray()
            .Zip(history["series"]![$"{expected["series"]}"]!.AsArray())
            .Select(s => new JsonObject { ["time"] = s.First?.DeepClone(), ["value"] = s.Second?.DeepClone() });

        Assert.NotEmpty(expected["samples"]!.AsArray());
        Assert.Empty(JsonSubset.FindMissing("history", expected["samples"], new JsonArray([.. samples])));
    }

    private static async Task VerifyTokensAsync(JsonNode expected, JsonClient anonymous)
    {
        var reader = anonymous.WithToken(expected["apiKeys"]!["reader"]);
        Assert.Equal("completed", $"{(await reader.CallToolAsync("get_vms", new { cluster = "lab" }))["outcome"]}");
        Assert.NotEmpty((await reader.CallMcpAsync("tools/list"))["tools"]!.AsArray());

        var revoked = anonymous.WithToken(expected["apiKeys"]!["revoked"]);
        using var rejected = await revoked.SendAsync(HttpMethod.Get, "/api/tools");
        Assert.Equal(HttpStatusCode.Unauthorized, rejected.StatusCode);

        var wall = await anonymous.PostAsync("/api/auth/wall", new { token = expected["wallToken"] });
        Assert.NotEmpty((await anonymous.WithToken(wall["accessToken"]).GetAsync("/api/clusters")).AsArray());

        var session = await anonymous.PostAsync("/api/auth/refresh", null, ("Cookie", $"{expected["refreshCookie"]}"));
        Assert.Equal("vik", $"{(await anonymous.WithToken(session["accessToken"]).GetAsync("/api/auth/me"))["user"]}");
    }

    private static async Task VerifyDisplayTokensAsync(JsonNode expected, JsonClient anonymous)
    {
        var status = await anonymous.WithToken(expected["apiKeys"]!["status"]).GetAsync("/api/status?cluster=lab");
        Assert.Equal(3, (int)status["nodesOnline"]!);

        // The administrator who created this link was deleted. In format 4, only the event log names the link's owner.
        using var wall = await anonymous.SendAsync(
            HttpMethod.Post,
            "/api/auth/wall",
            new { token = expected["formerAdminWallToken"] }
        );
        Assert.Equal(HttpStatusCode.Unauthorized, wall.StatusCode);
    }

    /// <summary>Both guests are gone, so the API shows nothing of their record.</summary>
    private static void VerifyReusedVmid(JsonNode expected, TestServer server)
    {
        var record = server
            .Services.GetRequiredService<LiveClusters>()
            .Find("lab")!
            .Ledger.Find((int)expected["vmid"]!);

        Assert.NotNull(record);
        Assert.Equal(
            expected["names"]!.AsArray().Select(name => $"{name}"),
            record.Tenures.Select(guest => guest.Name)
        );
    }

    private static async Task VerifyWatcherAsync(JsonNode credential, JsonClient anonymous) =>
        await anonymous.PostAsync(
            "/api/watchers/check-in",
            new { version = "0.2.0", clusters = new { } },
            ("Authorization", $"Watcher {credential}")
        );

    /// <summary>A form that was opened before the last edit can be merged only with the stored version that it loaded.</summary>
    private static async Task VerifyEarlierVersionAsync(JsonNode form, JsonClient admin)
    {
        var path = $"{form["path"]}";
        await JsonClient.ReadTextAsync(
            await admin.SendAsync(HttpMethod.Put, path, form["body"], ("If-Match", $"{form["etag"]}"))
        );

        Assert.Empty(JsonSubset.FindMissing(path, form["merged"], await admin.GetAsync(path)));
    }

    private static async Task VerifySafetyStateAsync(JsonNode expected, JsonClient admin)
    {
        const string Execute = "/api/tools/execute";

        // A used idempotency key never runs a second call. It returns the first result, or a conflict if the tools
        // have changed since.
        var first = expected["idempotent"]!;
        var writer = admin.WithToken(expected["apiKeys"]!["writer"]);
        using var repeated = await writer.SendAsync(
            HttpMethod.Post,
            Execute,
            first["body"],
            ("Idempotency-Key", $"{first["key"]}")
        );
        var answer = await repeated.Content.ReadAsStringAsync(Cancellation);
        Assert.True(
            answer.Contains($"{first["auditId"]}", StringComparison.Ordinal)
                || answer.Contains("DENY_REPLAY", StringComparison.Ordinal),
            answer
        );

        // Only a denial that is still in force can be undone.
        await JsonClient.ReadTextAsync(
            await admin.SendAsync(HttpMethod.Post, $"/api/approvals/{expected["deniedApproval"]}/undo-denial")
        );

        // The stored keyword approves a call that needs it.
        var approval = (
            await admin.CallToolAsync(
                "reboot_node",
                new
                {
                    cluster = "lab",
                    node = "pve3",
                    delay_s = 300,
                }
            )
        )["approval"]!;
        Assert.True(approval["keywordRequired"]!.GetValue<bool>());
        var decision = new
        {
            decision = "approve",
            keyword = expected["keyword"],
            seen = approval["seen"],
        };
        var decide = $"/api/approvals/{approval["id"]}/decide";
        await JsonClient.ReadTextAsync(
            await admin.SendAsync(HttpMethod.Post, decide, decision, ("Prefer", "respond-async"))
        );
    }

    private static async Task VerifyOutgoingSecretsAsync(
        JsonNode expected,
        JsonClient admin,
        RecordingService mock,
        TestClock time
    )
    {
        foreach (var call in expected["outgoing"]!.AsArray())
        {
            // The mock rejects everything, so only the request matters.
            var request = admin.SendAsync(HttpMethod.Post, $"{call!["path"]}", call["body"]);
            using var response = await time.RunUntilAsync(request, TimeSpan.FromSeconds(1));
            Assert.All(call["sends"]!.AsArray(), text =>
                Assert.True(mock.HasReceived($"{text}"), $"{call["path"]} did not send the stored value {text}.")
            );
        }

        foreach (var secret in expected["sentUnprompted"]!.AsArray())
        {
            await time.RunUntilAsync(
                () => mock.HasReceived($"{secret}"),
                TimeSpan.FromSeconds(2),
                () => $"Timed out waiting for a request with the stored secret {secret}."
            );
        }
    }

    private async Task VerifyFilesAsync(JsonNode expected, JsonClient admin)
    {
        using var image = await admin.SendAsync(HttpMethod.Get, $"{expected["picture"]!["path"]}");
        Assert.Equal($"{expected["picture"]!["sha256"]}", Hash(await image.Content.ReadAsByteArrayAsync(Cancellation)));

        foreach (var (name, hash) in expected["files"]!.AsObject())
        {
            Assert.Equal($"{hash}", Hash(await File.ReadAllBytesAsync(Path.Combine(DataFolder, name), Cancellation)));
        }

        // The server uses its certificate authority only beyond loopback, where a test must not listen.
        var tls = Path.Combine(DataFolder, "tls");
        using var authority = X509CertificateLoader.LoadCertificateFromFile(Path.Combine(tls, "ca.pem"));
        var clock = new FakeTimeProvider(new DateTimeOffset(authority.NotBefore.ToUniversalTime()).AddDays(2));
        using var issued = new LocalCertificateAuthority(tls, new(DataFolder), clock).GetOrCreateCertificate([
            "renamed.example",
        ]);
        Assert.Equal(authority.Subject, issued.Leaf.Issuer);
        Assert.Equal(authority.GetPublicKey(), issued.Chain[0].GetPublicKey());
        Assert.NotNull(NameConstraints.Read(issued.Chain[0]));

        static string Hash(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
    }

    private static async Task VerifyFindingAsync(JsonNode expected, JsonClient admin)
    {
        var findings = (await admin.GetAsync("/api/findings"))["items"]!.AsArray();

        Assert.Empty(JsonSubset.FindMissing("findings", new JsonArray(expected.DeepClone()), findings));
    }

    /// <summary>Runs last, so that each chain holds rows of both releases.</summary>
    private async Task VerifyHashChainsAsync(JsonNode expected, JsonClient admin)
    {
        var events = await admin.GetAsync("/api/events/verify");
        Assert.True(events["ok"]!.GetValue<bool>(), events.ToJsonString());
        Assert.True(events["rows"]!.GetValue<int>() > expected["eventRows"]!.GetValue<int>(), events.ToJsonString());

        var audit = await admin.GetAsync("/api/audit/verify");
        Assert.True(audit["whole"]!.GetValue<bool>(), audit.ToJsonString());
        Assert.True(audit["rows"]!.GetValue<int>() > expected["auditRows"]!.GetValue<int>(), audit.ToJsonString());

        (await JarvisCommand.RunAsync("audit", "verify", "--data", DataFolder)).AssertExitCode(0);
    }
}
