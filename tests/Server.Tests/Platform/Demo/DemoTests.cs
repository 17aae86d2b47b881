namespace Jarvis.Server.Tests.Platform.Demo;

[WithWorkers(WorkerGroups.All)]
public sealed class DemoTests
{
    [Fact]
    public async Task The_demo_data_folder_and_token_are_private_to_the_owner()
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync([("Demo:Scenario", "homelab")], data: folder.File("data"));
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        const UnixFileMode owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        Assert.Equal(owner | UnixFileMode.UserExecute, File.GetUnixFileMode(folder.File("data")));
        Assert.Equal(owner, File.GetUnixFileMode(Path.Combine(folder.File("data"), "demo", "token")));
    }

    [Fact]
    public async Task A_demo_without_a_writable_data_folder_fails_with_a_one_line_error()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.File("blocked"), "a file", TestContext.Current.CancellationToken);
        using var output = new StringWriter();
        Assert.Null(
            await Product.BuildAsync(
                ["--Server:Port=0", "--Demo:Scenario=homelab", $"--Data:Folder={folder.File("blocked")}/data"],
                output
            )
        );
        Assert.StartsWith("Demo:Scenario requires a writable data folder", output.ToString(), StringComparison.Ordinal);
    }
}
