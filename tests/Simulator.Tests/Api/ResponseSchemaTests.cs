using Jarvis.Simulator.Api;

namespace Jarvis.Simulator.Tests.Api;

public sealed class ResponseSchemaTests
{
    [Fact]
    public void Every_endpoint_has_a_response_schema()
    {
        var schemas = new ResponseSchemas();
        Assert.All(EndpointTable.All().Select(Name), n => Assert.True(schemas.Contains(n), n));
        Assert.True(EndpointTable.All().Count > 180);
    }

    [Fact]
    public async Task Every_endpoint_response_matches_its_schema()
    {
        await using var rig = await Rig.StartAsync(new SimulatorOptions { Terminal = true });
        await rig.AddFaultAsync("ceph-warn", "cluster");
        var schemas = new ResponseSchemas();
        var routeTree = new RouteTree(EndpointTable.All());
        var problems = new List<string>();
        var called = new HashSet<string>(StringComparer.Ordinal);
        var values = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["upid"] = "",
            ["backup"] = rig.Host.Cluster.Storages["nfs"].Volumes.First(v => v.Content == "backup").VolId,
        };
        foreach (var step in EndpointCallSequence.Steps)
        {
            var path = values.Aggregate(step.Path, (p, v) =>
                p.Replace($"<{v.Key}>", v.Value, StringComparison.Ordinal)
            );
            await (step.UseTicket ? rig.SignInAsync() : UseTokenAsync(rig));
            var form = step.Form.Select(f =>
                (
                    f.Item1,
                    values.Aggregate(f.Item2, (p, v) => p.Replace($"<{v.Key}>", v.Value, StringComparison.Ordinal))
                )
            );
            var reply = await CallAsync(rig, step with { Form = [.. form] }, path);
            var target = RequestTarget.Parse("/api2/json" + path)!;
            var endpoint = routeTree.Find(step.Method, target.Path, new Dictionary<string, string>());
            var name = endpoint is null ? step.Method + " " + path : Name(endpoint);
            called.Add(name);
            if (
                reply.Status != (step.ExpectedError is null ? 200 : 500)
                || (step.ExpectedError is { } text && reply.Reason != text)
            )
            {
                problems.Add($"{name}: {reply.Status} {reply.Reason} {reply.Text}");
                continue;
            }

            if (step.ExpectedError is null)
            {
                problems.AddRange(schemas.Validate(name, reply.Data).Distinct().Select(p => $"{name}: {p}"));
                if (
                    reply.Data.ValueKind == System.Text.Json.JsonValueKind.String
                    && reply.Data.GetString()!.StartsWith("UPID:", StringComparison.Ordinal)
                )
                {
                    values["upid"] = reply.Data.GetString()!;
                    if (step.Wait)
                    {
                        problems.AddRange(await GetTaskErrorsAsync(rig, reply, name));
                        // A rebooted VM is started by a second task.
                        rig.AdvanceSeconds(path.EndsWith("/status/reboot", StringComparison.Ordinal) ? 10 : 0);
                    }
                }

                foreach (var key in new[] { "pid", "ticket" })
                {
                    if (
                        reply.Data.ValueKind == System.Text.Json.JsonValueKind.Object
                        && reply.Data.TryGetProperty(key, out var value)
                    )
                    {
                        values[key] = value.ToString();
                    }
                }
            }
        }

        problems.AddRange(
            EndpointTable.All().Select(Name).Where(n => !called.Contains(n)).Select(n => n + ": never called")
        );
        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    private static Task UseTokenAsync(Rig rig)
    {
        rig.UseToken();
        return Task.CompletedTask;
    }

    private static async Task<IEnumerable<string>> GetTaskErrorsAsync(Rig rig, Reply reply, string name)
    {
        var exitStatus = await rig.WaitForTaskAsync(reply, 3600);
        return exitStatus == "OK" ? [] : [$"{name}: task ended with {exitStatus}"];
    }

    private static Task<Reply> CallAsync(Rig rig, EndpointCallSequence.Step step, string path)
    {
        if (step.Method is "GET" or "DELETE")
        {
            return rig.SendAsync(rig.Request(step.Method, path));
        }

        if (!path.EndsWith("/upload", StringComparison.Ordinal))
        {
            return rig.SendFormAsync(step.Method, path, step.Form);
        }

        var request = rig.Request(step.Method, path);
        request.Content = new MultipartFormDataContent
        {
            { new StringContent("iso"), "content" },
            { new ByteArrayContent(new byte[100_000]), "filename", "tiny.iso" },
        };
        return SendWithContentLengthAsync(rig, request);
    }

    private static async Task<Reply> SendWithContentLengthAsync(Rig rig, HttpRequestMessage request)
    {
        await request.Content!.LoadIntoBufferAsync(Rig.TestCancellation);
        return await rig.SendAsync(request);
    }

    private static string Name(PveEndpoint endpoint) =>
        $"{endpoint.Method} {endpoint.Path.Replace("*}", "}", StringComparison.Ordinal)}";
}
