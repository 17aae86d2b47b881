using System.Net;
using System.Net.Sockets;
using System.Text;
using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Maintenance.Power;

public sealed class NutClientTests : IDisposable
{
    private const string Begin = "BEGIN LIST VAR rack\n";
    private const string End = "END LIST VAR rack\n";
    private const string OnMains = $"{Begin}VAR rack ups.status \"OL\"\n{End}";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly NutClient _client = new() { Timeout = TestTimeout.Hang };

    public NutClientTests() => _listener.Start();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private NutAddress Address => new("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port);

    public void Dispose() => _listener.Dispose();

    [Fact]
    public async Task Values_are_unescaped_and_malformed_or_foreign_rows_are_skipped()
    {
        var request = RespondAsync(
            """
            BEGIN LIST VAR rack
            VAR rack ups.model "A \"B\" \\ \#1"
            VAR rack ups.id ""
            VAR rack ups.mfr "unfinished
            VAR other ups.status "OB"
            VAR rack ups.status "OL CHRG"
            END LIST VAR rack

            """.ReplaceLineEndings("\r\n")
        );

        var variables = await _client.ReadVariablesAsync(Address, "rack", Cancellation);

        Assert.Equal("LIST VAR rack", await request);
        Assert.Equal(
            ["ups.id=", "ups.model=A \"B\" \\ #1", "ups.status=OL CHRG"],
            variables.Select(variable => $"{variable.Key}={variable.Value}").Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("ERR DATA-STALE\n", "no current data")]
    [InlineData("ERR DRIVER-NOT-CONNECTED\n", "is not running")]
    [InlineData("ERR UNKNOWN-UPS\n", "no UPS with this name")]
    [InlineData("ERR SECRET shut everything down\n", "rejected the request")]
    [InlineData("SSH-2.0-SECRET\n", "is not a NUT server")]
    [InlineData($"{Begin}VAR rack ups.status \"OL\"\n", "closed the connection")]
    [InlineData($"{Begin}VAR rack ups.status \"OL\"\nVAR rack ups.status \"OB\"\n{End}", "contradictory")]
    public async Task An_error_is_explained_without_text_from_the_server(string response, string expected)
    {
        var message = await ReadErrorAsync(response);

        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.DoesNotContain("SECRET", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_response_is_limited_in_line_length_and_in_lines()
    {
        var longLine = await ReadErrorAsync(Begin + new string('x', NutSession.MaxLineBytes));
        var manyLines = await ReadErrorAsync(Begin + new string('\n', NutSession.MaxLines));

        Assert.Contains("too large", longLine, StringComparison.Ordinal);
        Assert.Contains("too large", manyLines, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_that_never_answers_times_out()
    {
        var client = new NutClient { Timeout = TimeSpan.FromMilliseconds(50) };

        var error = await Assert.ThrowsAsync<NutException>(() =>
            client.ReadVariablesAsync(Address, "rack", Cancellation)
        );

        Assert.Contains("did not respond", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_name_that_holds_a_second_command_is_never_sent()
    {
        await Assert.ThrowsAsync<NutException>(() =>
            _client.ReadVariablesAsync(Address, "rack\nFSD rack", Cancellation)
        );

        Assert.False(_listener.Pending());
    }

    [Fact]
    public async Task The_last_address_is_used_while_DNS_is_down()
    {
        var lookups = 0;
        var client = new NutClient
        {
            Timeout = TestTimeout.Hang,
            LookUpHost = (_, _) =>
                ++lookups == 1
                    ? Task.FromResult<IPAddress[]>([IPAddress.Loopback])
                    : throw new SocketException((int)SocketError.TryAgain),
        };

        for (var poll = 0; poll < 2; poll++)
        {
            var request = RespondAsync(OnMains);
            var variables = await client.ReadVariablesAsync(Address with { Host = "nut.test" }, "rack", Cancellation);
            await request;
            Assert.Equal("OL", variables["ups.status"]);
        }

        Assert.Equal(2, lookups);
    }

    private async Task<string> ReadErrorAsync(string response)
    {
        var request = RespondAsync(response);
        var error = await Assert.ThrowsAsync<NutException>(() =>
            _client.ReadVariablesAsync(Address, "rack", Cancellation)
        );
        await request;
        return error.Message;
    }

    /// <summary>Answers one request, closes the connection and returns the request.</summary>
    private async Task<string?> RespondAsync(string response)
    {
        using var connection = await _listener.AcceptTcpClientAsync(Cancellation);
        var stream = connection.GetStream();
        using var reader = new StreamReader(stream);
        var request = await reader.ReadLineAsync(Cancellation);
        await stream.WriteAsync(Encoding.UTF8.GetBytes(response), Cancellation);
        return request;
    }
}
