using Jarvis.Platform.Auth;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class SigningKeyTests
{
    [Fact]
    public void Key_that_cannot_be_saved_stays_in_memory_and_reports_the_error()
    {
        using var folder = new TestFolder();
        File.WriteAllText(folder.File("blocked"), "a file where a folder should be");
        var key = SigningKey.LoadOrCreate(folder.File("blocked/signing.key"), new(folder.File("blocked")));
        Assert.NotNull(key.StorageError);
        Assert.Equal(32, key.ForAccessTokens().Length);
    }

    [Fact]
    public void Saved_key_survives_a_restart_and_is_restricted_to_the_owner()
    {
        using var folder = new TestFolder();
        var file = folder.File("signing.key");
        var first = SigningKey.LoadOrCreate(file, new(folder.Path));
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead);
        }

        var second = SigningKey.LoadOrCreate(file, new(folder.Path));
        Assert.Null(second.StorageError);
        Assert.Equal(first.ForAccessTokens(), second.ForAccessTokens());
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }
    }

    [Fact]
    public async Task Server_without_a_writable_data_folder_starts_and_lets_the_administrator_sign_in()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(
            folder.File("blocked"),
            "a file where a folder should be",
            TestContext.Current.CancellationToken
        );
        await using var server = await TestServer.StartAsync(data: Path.Combine(folder.File("blocked"), "data"));
        var session = await server.SignInAsync();
        using var response = await server.SendAsync(HttpMethod.Get, "/api/clusters", bearer: session.Access);
        response.EnsureSuccessStatusCode();
    }
}
