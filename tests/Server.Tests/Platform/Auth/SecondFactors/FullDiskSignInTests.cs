using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class FullDiskSignInTests : IDisposable
{
    private static readonly (string, string)[] Unthrottled = [("Auth:FailuresPerAccount", "100")];
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Each_code_works_once_on_a_full_disk_and_not_again_after_a_restart()
    {
        string[] codes;
        await using (var server = await TestServer.StartAsync(Unthrottled, _folder.Path))
        {
            var client = new FactorClient(server, (await server.SignInAsync()).Access);
            var (secret, recoveryCodes) = await client.AddTotpAsync();
            codes = [client.GetCode(secret, steps: 1), recoveryCodes[0]];
            await FillDiskAsync(server);

            foreach (var code in codes)
            {
                var responses = await Task.WhenAll(client.LoginAsync(code), client.LoginAsync(code));
                Assert.Equal(
                    [HttpStatusCode.OK, HttpStatusCode.Unauthorized],
                    responses.Select(r => r.StatusCode).Order()
                );
                var session = await SignedInUser.ReadAsync(responses.Single(r => r.IsSuccessStatusCode));
                Assert.Contains(
                    "disk is full",
                    session.Body.GetProperty("storageError").GetString(),
                    StringComparison.Ordinal
                );
            }

            for (var attempt = 0; attempt < TotpCodes.FreeAttempts; attempt++)
            {
                using var wrong = await client.LoginAsync(client.GetCode(secret, steps: 10));
                await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_WRONG", wrong);
            }

            using var blocked = await client.LoginAsync(client.GetCode(secret, steps: 10));
            await ProblemResponse.AssertAsync(HttpStatusCode.TooManyRequests, "LOGIN_THROTTLED", blocked);
            Assert.Equal(2, Directory.GetFiles(_folder.Path, "used-code-*").Length);
        }

        // The page limit belongs to the connection, so the restart also frees the space.
        await using var restarted = await TestServer.StartAsync(Unthrottled, _folder.Path);
        foreach (var code in codes)
        {
            using var replay = await new FactorClient(restarted).LoginAsync(code);
            await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "SECOND_FACTOR_WRONG", replay);
        }

        Assert.Empty(Directory.GetFiles(_folder.Path, "used-code-*"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Codes_sessions_and_API_keys_work_after_a_restart_on_a_full_disk()
    {
        using var disk = TmpfsMount.Tmpfs(_folder.Path, "32m");
        var data = _folder.File("data");
        await using var other = new SqliteConnection($"Data Source={data}/{AppDb.Name};Mode=ReadOnly;Pooling=False");
        string recoveryCode;
        string[] tokens;
        await using (var server = await TestServer.StartAsync(data: data))
        {
            var access = (await server.SignInAsync()).Access;
            var (_, recoveryCodes) = await new FactorClient(server, access).AddTotpAsync();
            recoveryCode = recoveryCodes[0];
            var request = JsonElement.Parse("""{"name":"robot","role":"viewer","ceiling":"green"}""");
            using var created = await server.SendAsync(HttpMethod.Post, "/api/keys", request, access);
            var key = await created.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
            tokens = [access, key.GetProperty("secret").GetString()!];
            await server
                .Services.GetRequiredService<AppDb>()
                .WriteAsync(
                    connection =>
                        connection.Run(
                            """
                            CREATE TEMP TABLE expired AS SELECT * FROM sessions;
                            UPDATE expired SET id = randomblob(16), expires_at = 0;
                            INSERT INTO sessions SELECT * FROM expired;
                            """
                        ),
                    Cancellation
                );

            // An open connection keeps SQLite's index file, as a crash or a stop on a full disk does.
            await other.OpenAsync(Cancellation);
            Assert.True(other.HasTable("sessions"));
        }

        await FillFileSystemAsync();
        await using var restarted = await TestServer.StartAsync(data: data);
        await FillFileSystemAsync();

        using var signedIn = await new FactorClient(restarted).LoginAsync(recoveryCode);
        Assert.Equal(HttpStatusCode.OK, signedIn.StatusCode);
        var session = (await SignedInUser.ReadAsync(signedIn)).Body;
        Assert.Contains("disk is full", session.GetProperty("storageError").GetString(), StringComparison.Ordinal);
        foreach (var token in tokens)
        {
            using var tools = await restarted.SendAsync(HttpMethod.Get, "/api/tools", token);
            Assert.Equal(HttpStatusCode.OK, tools.StatusCode);
        }
    }

    [Fact]
    public void Without_a_file_only_a_new_authenticator_code_is_accepted()
    {
        var time = new TestClock(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
        var attempts = new UnsavedCodeAttempts(new(_folder.Path), time, NullLogger<UnsavedCodeAttempts>.Instance);
        var (recoveryCodes, hashes) = RecoveryCodes.Create("ada");
        var secret = TotpCodes.CreateSecret();

        Assert.Null(attempts.Record(ReadRow(), row => RecoveryCodes.Consume(row, recoveryCodes[0])));
        Assert.Null(UseCurrentCode());
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.IsType<SecondFactorResult.Verified>(UseCurrentCode());
        Assert.IsType<SecondFactorResult.Refused>(UseCurrentCode());

        // The handle makes the file name too long to create.
        SecondFactorRow ReadRow() =>
            new()
            {
                UserName = "ada",
                UserHandle = new('a', 240),
                RecoveryCodeHashes = hashes,
            };

        SecondFactorResult? UseCurrentCode()
        {
            var code = new OtpNet.Totp(OtpNet.Base32Encoding.ToBytes(secret)).ComputeTotp(time.GetUtcNow().UtcDateTime);
            return attempts.Record(ReadRow(), row => TotpCodes.Verify(row, secret, code, time.GetUtcNow()));
        }
    }

    private Task<IOException> FillFileSystemAsync() =>
        Assert.ThrowsAsync<IOException>(async () =>
        {
            await using var filler = new FileStream(_folder.File("filler"), FileMode.Append);
            var block = new byte[4096];
            while (true)
            {
                await filler.WriteAsync(block, Cancellation);
            }
        });

    /// <summary>Makes SQLite report a full disk for every change to a second factor and for every new session.</summary>
    private static Task FillDiskAsync(TestServer server) =>
        server
            .Services.GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                    connection.Run(
                        """
                        CREATE TABLE filler (data BLOB);
                        CREATE TRIGGER fill_factors BEFORE UPDATE ON second_factors BEGIN INSERT INTO filler VALUES (zeroblob(500000)); END;
                        CREATE TRIGGER fill_sessions BEFORE INSERT ON sessions BEGIN INSERT INTO filler VALUES (zeroblob(500000)); END;
                        PRAGMA max_page_count = 1;
                        """
                    ),
                Cancellation
            );
}
