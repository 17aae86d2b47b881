using System.Buffers;

namespace Jarvis.Server.Agent;

/// <summary>Text that comes in thousands of pieces, in memory that is used again: all that an answer leaves behind while it is given
/// keeps the collector busy, and whoever waits for another answer then waits for the collector. Not for several threads at once.</summary>
internal sealed class GrowingText
{
    private const int Usual = 2_048;
    private char[] _room = [];
    private bool _isOwn;

    public int Length { get; private set; }

    public void Append(string piece)
    {
        if (Length + piece.Length > _room.Length)
        {
            var wider = ArrayPool<char>.Shared.Rent(Math.Max(Usual, Math.Max(2 * _room.Length, Length + piece.Length)));
            _room.AsSpan(0, Length).CopyTo(wider);
            GiveBack();
            _room = wider;
        }

        piece.CopyTo(_room.AsSpan(Length));
        Length += piece.Length;
    }

    public bool EndsWith(char last) => Length > 0 && _room[Length - 1] == last;

    public string From(int at, int length) => new(_room.AsSpan(0, Length).Slice(at, length));

    public override string ToString() => From(0, Length);

    /// <summary>All of it; nothing is there any more.</summary>
    public string Take()
    {
        var all = ToString();
        Clear();
        return all;
    }

    /// <summary>It grows no more, and takes no more memory than it needs.</summary>
    public void Settle()
    {
        var all = _room.AsSpan(0, Length).ToArray();
        GiveBack();
        (_room, _isOwn) = (all, true);
    }

    /// <summary>Nothing is there any more, and its memory may be used again.</summary>
    public void Clear()
    {
        GiveBack();
        (_room, Length) = ([], 0);
    }

    private void GiveBack()
    {
        if (_room.Length > 0 && !_isOwn)
        {
            ArrayPool<char>.Shared.Return(_room);
        }

        _isOwn = false;
    }
}
