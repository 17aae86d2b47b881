using System.IO.Compression;
using System.Text;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class MalformedResponseTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("hello")]
    [InlineData("")]
    [InlineData("{\"data\":[{\"id\":\"node/a\",")]
    [InlineData("{\"data\":{}}")]
    [InlineData("{\"data\":null}")]
    [InlineData("{\"data\":\"x\"}")]
    [InlineData("{\"data\":[1,2]}")]
    [InlineData("{\"data\":[null]}")]
    [InlineData("{\"data\":[{\"name\":\"no id\"}]}")]
    [InlineData("{\"data\":[{\"id\":null,\"type\":\"node\"}]}")]
    [InlineData("{\"data\":[{\"id\":\"node/a\",\"type\":\"node\",\"cpu\":{}}]}")]
    [InlineData("{\"data\":[{\"id\":\"node/a\",\"type\":\"node\",\"cpu\":nan}]}")]
    [InlineData("{\"data\":[]} and more")]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("null")]
    [InlineData("<!DOCTYPE html><html><body>Sign in to the guest network</body></html>")]
    public async Task An_invalid_response_throws_instead_of_returning_an_empty_list(string body)
    {
        await using var server = ScriptedServer.Responding(body);
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal(ProxmoxFailure.BadAnswer, failure.Kind);
        Assert.Equal(200, failure.Status);
        Assert.Equal(server.Address, failure.Endpoint);
        Assert.Equal("/cluster/resources", failure.Path);
        Assert.Equal(body, failure.Excerpt);
    }

    [Theory]
    [InlineData("", "the response is empty, probably because the node's journal reader failed.")]
    [InlineData("{\"data\":[\"a", "the response is incomplete or has an unexpected format, probably because")]
    [InlineData("<html>", "the response is a web page")]
    public async Task An_unreadable_journal_is_explained_without_the_parser_s_message(string body, string expected)
    {
        await using var server = ScriptedServer.Responding(body);
        using var client = Clients.Create(server);

        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetJournalAsync("pve1", 1, Cancellation));

        Assert.StartsWith(expected, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("LineNumber", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_excerpt_ends_after_500_characters_and_hides_the_secret()
    {
        await using var server = ScriptedServer.Responding(
            $"<html>{Clients.Secret} \0\u001b[31m{new string('x', 100_000)}"
        );
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal(500, failure.Excerpt!.Length + Clients.Secret.Length - "***".Length);
        Assert.DoesNotContain(Clients.Secret, failure.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(Clients.Secret, failure.Excerpt, StringComparison.Ordinal);
        Assert.DoesNotContain(failure.Excerpt, char.IsControl);
    }

    [Fact]
    public async Task A_secret_in_the_status_line_is_redacted()
    {
        await using var server = ScriptedServer.Responding(
            $$$"""{"data":null,"errors":{"x":"{{{Clients.Secret}}}"}}""",
            400,
            $"bad {Clients.Secret}"
        );
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal("bad ***", failure.Reason);
        Assert.Equal("Proxmox reported: bad *** (x: ***).", failure.Message);
        Assert.Equal("***", failure.Errors["x"]);
        Assert.DoesNotContain(Clients.Secret, failure.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SSH-2.0-OpenSSH_10.0\r\n")]
    [InlineData("HTTP/1.1 abc\r\n\r\n")]
    [InlineData("\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\r\n\r\n")]
    public async Task A_non_HTTP_response_is_invalid(string bytes)
    {
        await using var server = ScriptedServer.SendingRaw(bytes);
        Assert.Equal(ProxmoxFailure.BadAnswer, (await Clients.GetFailureAsync(server, Cancellation)).Kind);
    }

    [Fact]
    public async Task Endless_headers_are_rejected()
    {
        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendRawAsync("HTTP/1.1 200 OK\r\n");
                for (var index = 0; index < 20_000; index++)
                {
                    await connection.SendRawAsync($"X-{index}: {new string('y', 1000)}\r\n");
                }
            }
        );
        Assert.Equal(ProxmoxFailure.BadAnswer, (await Clients.GetFailureAsync(server, Cancellation)).Kind);
    }

    [Theory]
    [InlineData(400, ProxmoxFailure.BadRequest)]
    [InlineData(401, ProxmoxFailure.Unauthorized)]
    [InlineData(403, ProxmoxFailure.Forbidden)]
    [InlineData(404, ProxmoxFailure.BadAnswer)]
    [InlineData(301, ProxmoxFailure.BadAnswer)]
    [InlineData(500, ProxmoxFailure.ServerError)]
    [InlineData(501, ProxmoxFailure.NotSupported)]
    [InlineData(503, ProxmoxFailure.ServerError)]
    [InlineData(595, ProxmoxFailure.Unreachable)]
    [InlineData(596, ProxmoxFailure.Unreachable)]
    [InlineData(599, ProxmoxFailure.Unreachable)]
    public async Task Each_status_maps_to_a_failure_kind_and_keeps_the_reason_phrase(int status, ProxmoxFailure kind)
    {
        await using var server = ScriptedServer.Responding("", status, "it's \"gone\" – wirklich");
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal(kind, failure.Kind);
        Assert.Equal(status, failure.Status);
        Assert.Equal("it's \"gone\" – wirklich", failure.Reason);
    }

    [Fact]
    public async Task A_permission_error_exposes_the_path_and_the_missing_privileges()
    {
        await using var server = ScriptedServer.Responding(
            """{"data":null,"message":"Permission check failed"}""",
            403,
            "Permission check failed (/vms/100, VM.Audit|VM.Monitor)"
        );
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal("/vms/100", failure.MissingOn);
        Assert.Equal(["VM.Audit", "VM.Monitor"], failure.MissingPrivileges);
    }

    [Fact]
    public async Task A_rejected_parameter_is_named()
    {
        await using var server = ScriptedServer.Responding(
            """{"data":null,"errors":{"vmid":"invalid format - value does not look like a valid VM ID\n"}}""",
            400,
            "Parameter verification failed."
        );
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal("invalid format - value does not look like a valid VM ID", failure.Errors["vmid"]);
        Assert.Contains("vmid: invalid format", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_reason_phrase_the_message_in_the_body_is_used()
    {
        await using var server = ScriptedServer.Responding(
            """{"data":null,"message":"VM is locked (backup)\n"}""",
            500,
            ""
        );
        Assert.Equal("VM is locked (backup)", (await Clients.GetFailureAsync(server, Cancellation)).Reason);
    }

    [Fact]
    public async Task A_response_above_the_size_limit_is_rejected()
    {
        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendRawAsync(
                    $"HTTP/1.1 200 OK\r\nContent-Length: {100 * 1024 * 1024}\r\n\r\n{{\"data\":["
                );
                var block = Encoding.ASCII.GetBytes(new string(' ', 1024 * 1024));
                for (var sent = 0; sent < 100; sent++)
                {
                    await connection.SendRawAsync(block);
                }
            }
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                MaxAnswerBytes = 2_000_000,
            },
            TimeProvider.System
        );
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetResourcesAsync(Cancellation));

        Assert.Equal(ProxmoxFailure.TooLarge, failure.Kind);
        Assert.InRange(client.Statistics.Bytes, 2_000_001, 4_000_000);
    }

    [Fact]
    public async Task A_gzip_bomb_is_rejected()
    {
        using var bomb = new MemoryStream();
        await using (var gzip = new GZipStream(bomb, CompressionLevel.Fastest, leaveOpen: true))
        {
            await gzip.WriteAsync(Encoding.ASCII.GetBytes("{\"data\":["), Cancellation);
            var block = Encoding.ASCII.GetBytes(new string(' ', 1024 * 1024));
            for (var index = 0; index < 50; index++)
            {
                await gzip.WriteAsync(block, Cancellation);
            }
        }

        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendRawAsync(
                    $"HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: {bomb.Length}\r\n\r\n"
                );
                await connection.SendRawAsync(bomb.ToArray());
            }
        );
        using var client = new ProxmoxClient(
            Clients.Options(server) with
            {
                MaxAnswerBytes = 2_000_000,
            },
            TimeProvider.System
        );
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetResourcesAsync(Cancellation));

        Assert.Equal(ProxmoxFailure.TooLarge, failure.Kind);
        Assert.True(bomb.Length < 1_000_000);
    }

    [Fact]
    public async Task Corrupt_compression_is_an_invalid_response()
    {
        await using var server = ScriptedServer.SendingRaw(
            "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: 12\r\n\r\nnot gzip at all"
        );
        Assert.Equal(ProxmoxFailure.BadAnswer, (await Clients.GetFailureAsync(server, Cancellation)).Kind);
    }

    [Fact]
    public async Task Compression_is_requested_and_a_compressed_response_is_read()
    {
        using var compressed = new MemoryStream();
        await using (var gzip = new GZipStream(compressed, CompressionLevel.Fastest, leaveOpen: true))
        {
            await gzip.WriteAsync("""{"data":[{"id":"node/a","type":"node"}]}"""u8.ToArray(), Cancellation);
        }

        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendRawAsync(
                    $"HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: {compressed.Length}\r\n\r\n"
                );
                await connection.SendRawAsync(compressed.ToArray());
            }
        );
        using var client = Clients.Create(server);

        Assert.Equal("node/a", Assert.Single(await client.GetResourcesAsync(Cancellation)).Id);
        Assert.Contains("gzip", server.Requests.First().Headers["Accept-Encoding"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Content-Length: 2000")]
    [InlineData("Connection: close")]
    public async Task A_truncated_compressed_response_fails(string header)
    {
        using var compressed = new MemoryStream();
        await using (var gzip = new GZipStream(compressed, CompressionLevel.Fastest, leaveOpen: true))
        {
            var rows = string.Join(
                ',',
                Enumerable.Range(0, 500).Select(id => $$"""{"id":"qemu/{{id}}","type":"qemu"}""")
            );
            await gzip.WriteAsync(Encoding.ASCII.GetBytes($$"""{"data":[{{rows}}]}"""), Cancellation);
        }

        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendRawAsync($"HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\n{header}\r\n\r\n");
                await connection.SendRawAsync(compressed.ToArray().AsMemory(0, (int)compressed.Length / 2));
                connection.Close();
            }
        );
        Assert.Contains(
            (await Clients.GetFailureAsync(server, Cancellation)).Kind,
            (ProxmoxFailure[])[ProxmoxFailure.BadAnswer, ProxmoxFailure.Unreachable]
        );
    }

    [Theory]
    [InlineData("HTTP/1.1 200 OK\r\n\r\n{\"data\":[{\"id\":\"node/a\",\"type\":\"node\"}]}")]
    [InlineData("HTTP/1.0 200 OK\r\n\r\n{\"data\":[{\"id\":\"node/a\",\"type\":\"node\"}]}")]
    [InlineData(
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n9\r\n{\"data\":[\r\n1f\r\n{\"id\":\"node/a\",\"type\":\"node\"}]}\r\n0\r\n\r\n"
    )]
    public async Task Responses_without_a_content_length_are_read(string bytes)
    {
        await using var server = ScriptedServer.SendingRaw(bytes);
        using var client = Clients.Create(server);
        Assert.Equal("node/a", Assert.Single(await client.GetResourcesAsync(Cancellation)).Id);
    }

    [Fact]
    public async Task A_slowly_trickling_body_times_out()
    {
        const int Steps = 6;
        var clock = new FakeTimeProvider();
        var timeout = TimeSpan.FromSeconds(3);
        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendRawAsync("HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n");
                // The clock stops at the timeout, so a timer that each byte restarts would never fire.
                for (var step = 0; ; step++)
                {
                    await connection.SendRawAsync(" ");
                    await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, connection.ShutdownToken);
                    clock.Advance(step < Steps ? timeout / Steps : TimeSpan.Zero);
                }
            }
        );
        using var client = Clients.WithTimeoutClock(clock, timeout, server);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.GetResourcesAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation)
        );

        Assert.Equal(ProxmoxFailure.Timeout, failure.Kind);
        Assert.NotEqual(TimeSpan.Zero, Assert.Single(client.Statistics.Paths).MaxAnswerTime);
    }

    [Fact]
    public async Task An_unresponsive_server_times_out()
    {
        var clock = new FakeTimeProvider();
        var timeout = TimeSpan.FromMilliseconds(400);
        await using var server = ScriptedServer.Unresponsive(clock, timeout);
        using var client = Clients.WithTimeoutClock(clock, timeout, server);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.GetVersionAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation)
        );

        Assert.Equal(ProxmoxFailure.Timeout, failure.Kind);
    }

    [Fact]
    public async Task A_timeout_after_failover_reports_the_time_that_was_left()
    {
        var clock = new FakeTimeProvider();
        await using var first = ScriptedServer.Unresponsive(clock, TimeSpan.FromSeconds(17));
        await using var second = ScriptedServer.Unresponsive(clock, TimeSpan.FromSeconds(3));
        using var client = Clients.WithTimeoutClock(clock, TimeSpan.FromSeconds(10), first, second);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.GetVersionAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation)
        );

        Assert.Contains("within 10 s", failure.Message, StringComparison.Ordinal);
        Assert.Contains("within 3 s", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_connection_closed_during_the_body_is_reported_as_unreachable()
    {
        await using var server = ScriptedServer.SendingRaw(
            "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n{\"data\":["
        );
        Assert.Equal(ProxmoxFailure.Unreachable, (await Clients.GetFailureAsync(server, Cancellation)).Kind);
    }

    [Fact]
    public async Task A_connection_reset_is_reported_as_unreachable()
    {
        await using var server = new ScriptedServer(
            (_, connection) =>
            {
                connection.Reset();
                return Task.CompletedTask;
            }
        );
        Assert.Equal(ProxmoxFailure.Unreachable, (await Clients.GetFailureAsync(server, Cancellation)).Kind);
    }

    [Fact]
    public async Task A_delayed_401_is_reported_as_unauthorized()
    {
        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, connection.ShutdownToken);
                await connection.SendJsonAsync("", 401, "invalid token value!");
            }
        );
        var failure = await Clients.GetFailureAsync(server, Cancellation);

        Assert.Equal(ProxmoxFailure.Unauthorized, failure.Kind);
        Assert.Equal("invalid token value!", failure.Reason);
        Assert.Single(server.Requests);
    }

    [Fact]
    public async Task Cancellation_throws_OperationCanceledException()
    {
        await using var server = new ScriptedServer((_, connection) => connection.HangAsync());
        using var client = Clients.Create(server);
        using var source = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var call = client.GetNextIdAsync(source.Token);
        await source.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
    }
}
