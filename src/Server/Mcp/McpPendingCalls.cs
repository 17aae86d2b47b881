using System.Collections.Concurrent;
using System.Security.Cryptography;
using Jarvis.Safety;

namespace Jarvis.Server.Mcp;

/// <summary>
/// Tracks MCP calls that are waiting for approval. A client resumes a call with a random handle, which contains nothing
/// to read or forge. A handle is valid for one repetition by the same client with the same argument bytes, and a
/// restart invalidates all handles.
/// </summary>
internal sealed class McpPendingCalls(TimeProvider time)
{
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(30);
    private readonly ConcurrentDictionary<string, Entry> _byHandle = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Entry> _byCall = new(StringComparer.Ordinal);

    private sealed record Entry(string ApprovalId, string CallKey, long CreatedAt);

    /// <summary>Returns a single-use handle for repeating this call.</summary>
    public string IssueHandle(string approvalId, Caller.McpClient client, string tool, ReadOnlyMemory<byte> arguments)
    {
        Prune(_byHandle);
        var handle = RandomNumberGenerator.GetHexString(32, lowercase: true);
        _byHandle[handle] = new(approvalId, GetCallKey(client, tool, arguments), time.GetTimestamp());
        return handle;
    }

    /// <summary>
    /// Returns the approval id for a handle, or null if the handle was already used or belongs to another client or
    /// call.
    /// </summary>
    public string? ConsumeHandle(string handle, Caller.McpClient client, string tool, ReadOnlyMemory<byte> arguments) =>
        _byHandle.TryRemove(handle, out var entry)
        && IsFresh(entry)
        && entry.CallKey == GetCallKey(client, tool, arguments)
            ? entry.ApprovalId
            : null;

    /// <summary>
    /// For clients that do not support handles or have lost one: until the outcome is delivered, an identical call
    /// refers to the pending one.
    /// </summary>
    public void Add(string approvalId, Caller.McpClient client, string tool, ReadOnlyMemory<byte> arguments)
    {
        Prune(_byCall);
        var callKey = GetCallKey(client, tool, arguments);
        _byCall[callKey] = new(approvalId, callKey, time.GetTimestamp());
    }

    public string? Find(Caller.McpClient client, string tool, ReadOnlyMemory<byte> arguments) =>
        _byCall.TryGetValue(GetCallKey(client, tool, arguments), out var entry) && IsFresh(entry)
            ? entry.ApprovalId
            : null;

    /// <summary>Called once the outcome is delivered. From then on, an identical call is a new call.</summary>
    public void Remove(string approvalId)
    {
        foreach (var call in _byCall.Where(call => call.Value.ApprovalId == approvalId))
        {
            _byCall.TryRemove(call);
        }
    }

    private bool IsFresh(Entry entry) => time.GetElapsedTime(entry.CreatedAt) < Retention;

    private void Prune(ConcurrentDictionary<string, Entry> entries)
    {
        foreach (var (key, entry) in entries)
        {
            if (!IsFresh(entry))
            {
                entries.TryRemove(key, out _);
            }
        }
    }

    private static string GetCallKey(Caller.McpClient client, string tool, ReadOnlyMemory<byte> arguments) =>
        $"{client.Actor}\n{tool}\n{Convert.ToHexString(SHA256.HashData(arguments.Span))}";
}
