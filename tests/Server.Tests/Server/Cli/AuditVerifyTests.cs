using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Server.Cli;

[WithWorkers(WorkerGroups.All)]
public sealed class AuditVerifyTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_intact_audit_log_passes_and_a_modified_one_fails()
    {
        await using (var server = await TestServer.StartAsync(data: _folder.Path))
        {
            var session = await server.SignInAsync();
            using var response = await server.SendAsync(
                HttpMethod.Put,
                "/api/monitor/killswitch",
                new { active = true },
                session.Access
            );
            response.EnsureSuccessStatusCode();
            var running = await CliRun.ExecuteWithInputAsync("", "audit", "verify", "--data", _folder.Path);
            Assert.Equal((0, "The audit log is intact: 1 row, 0 with deleted text.\n"), (running.Code, running.Output));
        }

        await using (
            var connection = new SqliteConnection(
                new SqliteConnectionStringBuilder { DataSource = _folder.File("safety.db"), Pooling = false }.ToString()
            )
        )
        {
            await connection.OpenAsync(TestContext.Current.CancellationToken);
            using var change = connection.CreateCommand();
            change.CommandText = "DROP TRIGGER audit_stays; UPDATE audit SET actor = 'person:nobody' WHERE seq = 1";
            Assert.Equal(1, await change.ExecuteNonQueryAsync(TestContext.Current.CancellationToken));
        }

        var run = await CliRun.ExecuteWithInputAsync("", "audit", "verify", "--data", _folder.Path);
        Assert.Equal(1, run.Code);
        Assert.Contains("verification failed at row 1", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_audit_log_is_reported()
    {
        var run = await CliRun.ExecuteWithInputAsync("", "audit", "verify", "--data", _folder.Path);
        Assert.Equal(1, run.Code);
        Assert.Contains("cannot be verified", run.Error, StringComparison.Ordinal);
    }
}
