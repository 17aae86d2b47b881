using System.Data.Common;
using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Connections;

/// <summary>The shared steps, with Frigate as the example. Its test is skipped, so the addresses need no server.</summary>
public sealed class ConnectionEditorTests
{
    private const string Password = NvrSettings.PasswordName;
    private static readonly NvrRequest Form = new()
    {
        Address = "https://frigate.test",
        User = "jarvis",
        SkipTest = true,
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("https://frigate.test/nvr", true)]
    [InlineData("https://FRIGATE.test:443", true)]
    [InlineData("https://other.test", false)]
    [InlineData("https://frigate.test:8443", false)]
    [InlineData("http://frigate.test", false)]
    public async Task A_stored_secret_is_kept_only_for_the_same_origin(string address, bool isKept)
    {
        await using var server = await TestServer.StartAsync();
        await SaveAsync(server, Form with { Password = "old" });

        var saved = await SaveAsync(server, Form with { Address = address });

        Assert.Equal(isKept ? "old" : null, saved.Value?.GetSecret(Password));
        Assert.Equal(isKept ? null : "CAMERA_SECRET", saved.Error?.Code);
    }

    [Fact]
    public async Task A_stale_form_keeps_a_new_secret_and_cannot_replace_or_remove_it()
    {
        await using var server = await TestServer.StartAsync();
        var loaded = (await SaveAsync(server, Form with { Password = "old" })).Value!.Version;
        await SaveAsync(server, Form with { Password = "theirs" }, loaded);

        var replaced = await SaveAsync(server, Form with { Password = "mine" }, loaded);
        var removed = await SaveAsync(server, Form with { Password = "" }, loaded);
        var renamed = await SaveAsync(server, Form with { User = "viewer" }, loaded);

        Assert.Equal([Password], replaced.Error!.EditConflict!.ChangedFields);
        Assert.Equal([Password], removed.Error!.EditConflict!.ChangedFields);
        Assert.Equal(("viewer", "theirs"), (renamed.Value!.Settings.User, renamed.Value.GetSecret(Password)));
    }

    [Fact]
    public async Task A_merge_does_not_take_another_users_secret_to_the_forms_new_address()
    {
        await using var server = await TestServer.StartAsync();
        var loaded = (await SaveAsync(server, Form)).Value!.Version;
        await SaveAsync(server, Form with { Password = "theirs" }, loaded);

        var moved = await SaveAsync(server, Form with { Address = "https://other.test" }, loaded);

        Assert.Equal("CAMERA_SECRET", moved.Error?.Code);
    }

    [Fact]
    public async Task A_failed_write_changes_neither_the_settings_nor_the_secret()
    {
        await using var server = await TestServer.StartAsync();
        await SaveAsync(server, Form with { Password = "old" });
        var db = server.Services.GetRequiredService<AppDb>();
        await db.WriteAsync(
            database =>
                database.Run(
                    "CREATE TRIGGER full BEFORE INSERT ON secrets BEGIN SELECT RAISE(ABORT, 'disk full'); END"
                ),
            Cancellation
        );

        await Assert.ThrowsAnyAsync<DbException>(() =>
            SaveAsync(server, Form with { Address = "https://other.test", Password = "new" })
        );

        var stored = Assert.Single(await db.ReadAsync(GetStore(server).List, Cancellation));
        Assert.Equal(("frigate.test", "old"), (stored.Settings.Address.Host, stored.GetSecret(Password)));
    }

    [Fact]
    public async Task The_rotation_and_doctor_cover_the_secrets()
    {
        using var folder = new TestFolder();
        var data = new DataFolder(folder.File("data"));
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            await SaveAsync(server, Form with { Password = "old" });
        }

        var before = ReadRow();
        Assert.Equal(0, (await CliRun.ExecuteAsync("secrets", "rotate", "--data", data.Path)).Code);

        var after = ReadRow();
        Assert.NotEqual(SecretKey.Parse(before.Value)!.KeyId, SecretKey.Parse(after.Value)!.KeyId);
        Assert.Equal("old", new SecretProtector(data.Path).Unprotect(after.Purpose, after.Value));

        OfflineAppDb.Write(data, database =>
        {
            database.Run("UPDATE secrets SET name = 'moved'");
            return true;
        });
        var doctor = await CliRun.ExecuteAsync("doctor", "--data", data.Path);
        Assert.Contains("Cannot decrypt the stored secret frigate//moved", doctor.Output, StringComparison.Ordinal);

        SecretRow ReadRow() => Assert.Single(OfflineAppDb.Read(data, SecretRows.ListAll));
    }

    private static ConnectionStore<NvrSettings> GetStore(TestServer server) =>
        server.Services.GetRequiredService<ConnectionStore<NvrSettings>>();

    private static Task<Result<Connection<NvrSettings>, ApiError>> SaveAsync(
        TestServer server,
        NvrRequest request,
        long? version = null
    ) => server.Services.GetRequiredService<FrigateEditor>().SaveAsync("", request, version, "admin", Cancellation);
}
