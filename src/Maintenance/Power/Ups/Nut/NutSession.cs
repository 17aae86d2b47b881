using System.Text;

namespace Jarvis.Maintenance.Power;

/// <summary>Reads lists from a connected NUT server, and limits how much the server can send.</summary>
internal sealed class NutSession(Stream stream, NutAddress address)
{
    /// <summary>A power distribution unit with 48 outlets has about 1,000 variables.</summary>
    [Limit("Lines in a response of a NUT server")]
    internal const int MaxLines = 4_096;

    /// <summary>NUT limits a value to 256 bytes.</summary>
    [Limit("Size of a line from a NUT server")]
    internal const int MaxLineBytes = 2_048;

    private readonly byte[] _buffer = new byte[MaxLineBytes];
    private int _length;

    /// <summary>Sends <c>LIST</c> with a query, and returns the words that follow the repeated query in each row.</summary>
    /// <exception cref="NutException">The server reported an error, or its response is invalid.</exception>
    /// <exception cref="IOException">The connection was closed.</exception>
    public async Task<List<List<string>>> ListAsync(string[] query, CancellationToken cancellationToken)
    {
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"LIST {string.Join(' ', query)}\n"), cancellationToken);
        var first = NutLine.Split(await ReadLineAsync(cancellationToken)) ?? [];
        if (first is ["ERR", var code, ..])
        {
            throw new NutException(DescribeError(code));
        }

        if (!StartsWith(first, ["BEGIN", "LIST", .. query]))
        {
            throw new NutException($"The service at {address} is not a NUT server. Check the port.");
        }

        List<List<string>> rows = [];
        for (var count = 0; count < MaxLines; count++)
        {
            // One malformed row, such as a model name with a stray quote, must not hide the status.
            var words = NutLine.Split(await ReadLineAsync(cancellationToken)) ?? [];
            if (StartsWith(words, ["END", "LIST", .. query]))
            {
                return rows;
            }

            if (StartsWith(words, query))
            {
                rows.Add(words[query.Length..]);
            }
        }

        throw CreateSizeError();
    }

    /// <summary>Ends the session. The data is complete by then, so a failure does not matter.</summary>
    public async Task LogOutAsync(CancellationToken cancellationToken)
    {
        try
        {
            await stream.WriteAsync("LOGOUT\n"u8.ToArray(), cancellationToken);
        }
        catch (IOException)
        {
            // The server has already closed the connection.
        }
    }

    private static bool StartsWith(List<string> words, string[] prefix) =>
        words.Take(prefix.Length).SequenceEqual(prefix, StringComparer.OrdinalIgnoreCase);

    private async Task<string> ReadLineAsync(CancellationToken cancellationToken)
    {
        int end;
        while ((end = Array.IndexOf(_buffer, (byte)'\n', 0, _length)) < 0)
        {
            if (_length == _buffer.Length)
            {
                throw CreateSizeError();
            }

            _length += await stream.ReadAtLeastAsync(_buffer.AsMemory(_length), 1, true, cancellationToken);
        }

        var line = Encoding.UTF8.GetString(_buffer, 0, end).TrimEnd('\r');
        _length -= end + 1;
        Array.Copy(_buffer, end + 1, _buffer, 0, _length);
        return line;
    }

    private NutException CreateSizeError() =>
        new($"The response from {address} is too large for a NUT server. Check the port.");

    private string DescribeError(string code) =>
        code switch
        {
            "DATA-STALE" => $"The NUT server at {address} has no current data from the UPS. Check the UPS's cable.",
            "DRIVER-NOT-CONNECTED" =>
                $"The UPS driver at {address} is not running. Check the UPS's cable, then restart the NUT driver.",
            "UNKNOWN-UPS" => $"The NUT server at {address} has no UPS with this name. Check the name in ups.conf.",
            "ACCESS-DENIED" => $"The NUT server at {address} denied access. Allow Jarvis's IP address there.",
            _ => $"The NUT server at {address} rejected the request. Check its log.",
        };
}
