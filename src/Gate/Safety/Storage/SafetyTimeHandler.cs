using System.Data.Common;
using Dapper;
using Jarvis.Safety;

// Dapper generates no code for a call in a constructor or a property, or whose parameters get their type from generated
// code such as SafetyJson. It takes a byte[] parameter for a list, so blobs are passed as object. StrictTypes reads a
// column as its member's type, whatever a damaged row contains.
[module: DapperAot]
[module: StrictTypes]
[module: TypeHandler(typeof(DateTimeOffset), typeof(SafetyTimeHandler))]

namespace Jarvis.Safety;

/// <summary>Stores a time as milliseconds since 1970. Applies to parameters and row members, but not to scalars.</summary>
internal sealed class SafetyTimeHandler : DbValueHandler<DateTimeOffset>
{
    public override DateTimeOffset Parse(DbDataReader reader, int ordinal, int token) =>
        Parse(reader.GetInt64(ordinal));

    protected override DateTimeOffset Parse(object? value) => DateTimeOffset.FromUnixTimeMilliseconds((long)value!);

    protected override void SetValueCore(DbParameter parameter, DateTimeOffset value) =>
        parameter.Value = value.ToUnixTimeMilliseconds();
}
