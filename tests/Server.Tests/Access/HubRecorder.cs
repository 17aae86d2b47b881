using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;

namespace Jarvis.Server.Tests.Access;

/// <summary>A hub connection that records every message and result as JSON text.</summary>
internal sealed class HubRecorder(HubConnection connection) : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _received = new();
    private readonly SemaphoreSlim _signal = new(0);

    public string Text => string.Join('\n', _received);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<HubRecorder> ConnectAsync(TestServer server, SignedInUser user, string path, Type hub)
    {
        var connection = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, path), o =>
            {
                o.Headers["Cookie"] = user.HubCookie;
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                MemoryNetwork.Configure(o);
            })
            .Build();
        var recorder = new HubRecorder(connection);
        foreach (var message in hub.BaseType!.GenericTypeArguments[0].GetMethods())
        {
            connection.On(message.Name, [.. message.GetParameters().Select(_ => typeof(JsonElement))], values =>
            {
                recorder.Record($"{message.Name} {string.Join(' ', values)}");
                return Task.CompletedTask;
            });
        }

        await connection.StartAsync(Cancellation);
        return recorder;
    }

    public async Task InvokeAsync(MethodInfo method, object?[] arguments)
    {
        try
        {
            Record($"{await connection.InvokeCoreAsync(method.Name, typeof(JsonElement), arguments, Cancellation)}");
        }
        catch (HubException e)
        {
            Record(e.Message);
        }
    }

    public async Task WaitForAsync(string text)
    {
        while (!Text.Contains(text, StringComparison.Ordinal))
        {
            Assert.True(await _signal.WaitAsync(TestTimeout.Hang, Cancellation), $"Never received {text}:\n{Text}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await connection.DisposeAsync();
        _signal.Dispose();
    }

    private void Record(string text)
    {
        _received.Enqueue(text);
        _signal.Release();
    }
}
