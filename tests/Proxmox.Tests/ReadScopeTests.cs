using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class ReadScopeTests : IAsyncDisposable
{
    private const string Data = """{"data":{"vmid":100,"status":"running","exited":0}}""";
    private const string Started = """{"data":"UPID:pve1:00000D07:0000DAB9:5FBE5E87:qmstart:100:root@pam:"}""";

    private readonly FakeTimeProvider clock = new();
    private readonly ScriptedServer server = new(
        (request, connection) => connection.SendJsonAsync(request.Method == "GET" ? Data : Started)
    );
    private readonly ProxmoxClient client;

    public ReadScopeTests() => client = new(Clients.Options(server), clock);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private int Reads => server.Requests.Count(request => request.Method == "GET");

    [Fact]
    public async Task A_scope_and_its_inner_scopes_read_a_guest_once()
    {
        using var scope = ReadScope.Begin();
        using (ReadScope.Begin())
        {
            await Task.WhenAll(ReadGuestAsync(), ReadGuestAsync());
        }

        await ReadGuestAsync();
        await client.GetGuestConfigAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);

        Assert.Equal(2, Reads);
    }

    [Fact]
    public async Task No_response_is_shared_across_the_start_or_end_of_a_scope()
    {
        await client.GetGuestConfigAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        for (var plan = 0; plan < 2; plan++)
        {
            using var scope = ReadScope.Begin();
            await ReadGuestAsync();
        }

        await ReadGuestAsync();

        Assert.Equal(1 + (3 * 2), Reads);
    }

    [Fact]
    public async Task A_write_from_outside_the_scope_ends_the_sharing_of_earlier_responses()
    {
        var hasRead = new TaskCompletionSource();
        var write = WriteAsync();
        using var scope = ReadScope.Begin();
        await ReadGuestAsync();
        hasRead.SetResult();
        await write;

        await ReadGuestAsync();

        Assert.Equal(4, Reads);

        async Task WriteAsync()
        {
            await hasRead.Task;
            await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        }
    }

    [Fact]
    public async Task A_slow_plan_reads_again()
    {
        using var scope = ReadScope.Begin();
        await ReadGuestAsync();
        clock.Advance(TimeSpan.FromSeconds(6));

        await ReadGuestAsync();

        Assert.Equal(4, Reads);
    }

    [Fact]
    public async Task The_progress_of_a_command_is_never_shared()
    {
        using var scope = ReadScope.Begin();

        await client.GetExecutionAsync("pve1", 100, 7, Cancellation);
        await client.GetExecutionAsync("pve1", 100, 7, Cancellation);

        Assert.Equal(2, Reads);
    }

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        await server.DisposeAsync();
    }

    private async Task ReadGuestAsync()
    {
        await client.GetGuestConfigNowAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        await client.GetGuestStatusNowAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
    }
}
