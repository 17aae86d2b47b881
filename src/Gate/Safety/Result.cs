using System.Diagnostics.CodeAnalysis;

namespace Jarvis.Safety;

/// <summary>Either a value, or the expected failure that prevented it.</summary>
/// <remarks>
/// Both convert implicitly. If C# cannot convert one, because it is an interface or both have the same type, write
/// <c>new(value: …)</c> or <c>new(error: …)</c>.
/// </remarks>
public sealed class Result<T, TError>
    where TError : class
{
    public Result(T value)
    {
        Value = value;
    }

    public Result(TError error)
    {
        ArgumentNullException.ThrowIfNull(error);
        Error = error;
    }

    public T? Value { get; }

    public TError? Error { get; }

    [MemberNotNullWhen(true, nameof(Error))]
    [MemberNotNullWhen(false, nameof(Value))]
    public bool Failed => Error is not null;

    public static implicit operator Result<T, TError>(T value) => new(value);

    public static implicit operator Result<T, TError>(TError error) => new(error);

    public void Deconstruct(out T? value, out TError? error)
    {
        value = Value;
        error = Error;
    }
}
