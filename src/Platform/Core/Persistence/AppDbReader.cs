using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>A read-only connection of <see cref="AppDb"/>, with the results of its cached reads.</summary>
internal sealed class AppDbReader(SqliteConnection connection) : IDisposable
{
    private readonly Dictionary<Delegate, object?> _results = [];
    private long _resultsVersion;

    public SqliteConnection Connection => connection;

    /// <summary>Returns the previous result of a read, unless another connection has written since.</summary>
    public T ReadIfChanged<T>(Func<SqliteConnection, T> read)
    {
        var version = connection.ExecuteScalar<long>("PRAGMA data_version");
        if (version != _resultsVersion)
        {
            _results.Clear();
            _resultsVersion = version;
        }

        return (T)(_results.TryGetValue(read, out var result) ? result : _results[read] = read(connection))!;
    }

    public void Dispose() => connection.Dispose();
}
