using Jarvis.Platform.Core;
using Jarvis.Server.Cli;
using Jarvis.Server.Tests.Compatibility.Data;
using Jarvis.Server.Tests.Server.Cli;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class DataLossTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly StorageHost _host;

    public DataLossTests() => _host = new(_folder.File("data"));

    private DataFolder Data => _host.Folder;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("safety.db", "is missing")]
    [InlineData("safety.db", "is empty")]
    [InlineData("safety.db", "has no tables")]
    [InlineData("jarvis.db", "is missing")]
    [InlineData("jarvis.db", "is empty")]
    [InlineData("jarvis.db", "has no tables")]
    [InlineData("events.db", "is missing")]
    [InlineData("events.db", "is empty")]
    [InlineData("history.db", "is missing")]
    [InlineData("history.db", "is empty")]
    [InlineData("safety.key", "is missing")]
    [InlineData("safety.key", "has 0 bytes")]
    [InlineData("events.key", "is missing")]
    public void A_lost_file_is_refused_on_every_start_and_reported_by_doctor(string name, string condition)
    {
        _host.Start();
        Lose(name, condition);

        Assert.StartsWith($"{name} {condition}", StartFailure(), StringComparison.Ordinal);
        Assert.StartsWith($"{name} {condition}", StartFailure(), StringComparison.Ordinal);
        var checkResult = Assert.Single(FileChecks.CheckDatabases(Data, []), f => f.Status == CheckStatus.Fail);
        Assert.Contains($"{name} {condition}", checkResult.Text, StringComparison.Ordinal);
        Assert.Contains($"jarvis accept-loss {name}", checkResult.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void A_database_that_is_lost_together_with_its_key_is_detected()
    {
        _host.Start();
        File.Delete(Data.File("safety.db"));
        File.Delete(Data.File("safety.key"));

        Assert.StartsWith("safety.db is missing", StartFailure(), StringComparison.Ordinal);
    }

    [Fact]
    public void Truncating_every_file_including_the_inventory_is_detected()
    {
        _host.Start();
        foreach (var file in Directory.GetFiles(Data.Path))
        {
            File.WriteAllBytes(file, []);
        }

        Assert.Equal(DataFiles.Databases, DataFiles.FindLosses(Data).Select(lost => lost.Name));
    }

    [Theory]
    [InlineData("safety.db")]
    [InlineData("jarvis.db")]
    [InlineData("events.db")]
    [InlineData("history.db")]
    public void A_loss_in_a_folder_of_the_previous_release_is_detected(string name)
    {
        ReleasedData.Baseline.ExtractDataFolder(Data.Path);
        Assert.Empty(DataFiles.FindLosses(Data));
        File.WriteAllBytes(Data.File(name), []);

        Assert.Equal(name, Assert.Single(DataFiles.FindLosses(Data)).Name);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(3, true)]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(2, false)]
    public void An_interrupted_first_start_resumes(int completed, bool hasInventory)
    {
        _host.Start(completed);
        var next = StorageHost.StartOrder[completed];
        _host.CreateGuard().BeforeOpen(next);
        File.WriteAllBytes(Data.File(next), []);
        if (!hasInventory)
        {
            // The previous release wrote no inventory, and wrote safety.key first.
            File.Delete(Data.File(DataInventory.Name));
            File.WriteAllBytes(Data.File("safety.key"), new byte[32]);
        }

        _host.Start();

        Assert.All(StorageHost.StartOrder, name => Assert.Equal(1, _host.ReadVersion(name)));
    }

    [Fact]
    public void The_write_ahead_log_of_a_truncated_database_is_kept()
    {
        ReleasedData.Baseline.ExtractDataFolder(Data.Path);
        var length = new FileInfo(Data.File("jarvis.db-wal")).Length;
        File.WriteAllBytes(Data.File("jarvis.db"), []);

        Assert.Throws<IOException>(() => _host.CreateGuard().BeforeOpen("jarvis.db"));
        Assert.Empty(DatabaseInspector.ReadVersions(Data.File("jarvis.db")));
        Assert.Equal(length, new FileInfo(Data.File("jarvis.db-wal")).Length);
    }

    [Theory]
    [InlineData("jarvis.db", "is empty")]
    [InlineData("events.db", "is missing")]
    [InlineData("events.key", "is missing")]
    [InlineData("safety.key", "has 0 bytes")]
    [InlineData("history.db", "is damaged")]
    public async Task Accepting_a_loss_lets_the_next_start_replace_the_file(string name, string condition)
    {
        _host.Start();
        Lose(name, condition);

        var run = await CliRun.ExecuteAsync("accept-loss", name, "--data", Data.Path);

        Assert.Equal((0, ""), (run.Code, run.Error));
        _host.Start();
        Assert.Empty(DataFiles.FindLosses(Data));
        Lose(name, "is missing");
        Assert.Equal(name, Assert.Single(DataFiles.FindLosses(Data)).Name);
    }

    [Fact]
    public async Task Accepting_the_loss_of_the_safety_database_turns_the_kill_switch_on()
    {
        _host.Start();
        Lose("safety.db", "is empty");
        Assert.Equal(1, (await CliRun.ExecuteAsync("audit", "verify", "--data", Data.Path)).Code);

        Assert.Equal(0, (await CliRun.ExecuteAsync("accept-loss", "safety.db", "--data", Data.Path)).Code);

        Assert.Empty(DataFiles.FindLosses(Data));
        var active = DatabaseInspector.Read(Data.File("safety.db"), connection =>
        {
            using var command = connection.Command("SELECT active FROM kill");
            return (long)command.ExecuteScalar()!;
        });
        Assert.Equal(1, active);
        Assert.Single(Directory.GetFiles(Data.File("quarantine"), "safety.key", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData("safety.db", "is not lost or damaged")]
    [InlineData("notes.txt", "unknown file")]
    public async Task Accept_loss_refuses_other_files(string name, string message)
    {
        _host.Start();

        var run = await CliRun.ExecuteAsync("accept-loss", name, "--data", Data.Path);

        Assert.Equal(1, run.Code);
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Data.File("quarantine")));
    }

    private string StartFailure() => Assert.Throws<IOException>(() => _host.Start()).Message;

    private void Lose(string name, string condition)
    {
        var file = Data.File(name);
        File.Delete(file);
        if (condition == "has no tables")
        {
            new SqliteFile(file, _host.Time).OpenWriter().Dispose();
        }
        else if (condition != "is missing")
        {
            File.WriteAllText(file, condition == "is damaged" ? new string('x', 8192) : "");
        }
    }
}
